import type { ReactElement } from "react";
import { Link } from "react-router";
import { api, body } from "../../api/client";
import { useBooking } from "../../api/read";
import type { Api } from "../../api/types";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { mapFields, type Schema } from "../../forms/schema";
import { BookingPage } from "./BookingPage";

const UI = {
  "ui:options": { folded: ["consensus", "memberViews", "decidedOn", "decidedBy", "onBehalfOf", "chairDecision"] },
};

export function Decide(): ReactElement {
  const { id: bookingId, etag, booking, outcomes, offeredOutcomes } = useBooking();
  const offered = outcomes?.filter(({ code }) => offeredOutcomes?.includes(code)) ?? [];
  const sitting = `/sittings/${booking.sittingId}`;

  async function save(answers: Api["DecisionRecord"], header: Guards): Promise<Saved> {
    const { findings } = await body(
      api.POST("/bookings/{bookingId}/decision", { params: { path: { bookingId }, header }, body: answers }),
    );
    return { to: sitting, message: "The decision is recorded.", warnings: findings };
  }

  function form(outcome: string): ReactElement {
    const schema = mapFields(offered.find(({ code }) => code === outcome)?.schema ?? {}, withoutActionCode);
    return (
      <Form
        schema={schema}
        uiSchema={UI}
        etag={etag}
        button="Record the decision"
        cancel={`/bookings/${bookingId}`}
        save={save}
      />
    );
  }

  return (
    <BookingPage title="Record the decision" operation="recordDecision">
      {offered.every(({ postpones }) => postpones) && (
        <p className="govuk-inset-text">
          Some outcomes need a quorum, the panel's recommendation or another decision maker.{" "}
          <Link to={sitting}>Check the sitting's attendance.</Link>
        </p>
      )}
      <Choice
        title="What was decided?"
        choices={offered.map(({ code, label }) => [code, label])}
        empty="You can record no outcome now."
      >
        {form}
      </Choice>
    </BookingPage>
  );
}

/** Staff describe a further action in words. */
function withoutActionCode(field: Schema, name: string): Schema {
  return name === "action" && field.pattern ? { type: "string", readOnly: true, default: "other_action" } : field;
}
