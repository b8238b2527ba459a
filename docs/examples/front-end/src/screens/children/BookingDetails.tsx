import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, useRead, useSitting } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { listOf, nameOf } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, fieldsOf, mapFields, type Schema, without } from "../../forms/schema";
import { paths } from "../../paths";
import { carersField } from "../bookings/carers";

type Request = Api["BookingCreate"];

/** The fields of the booking that the user has chosen in the questions above the form. */
type Settled = Pick<Request, "requestType" | "sittingId" | "withBookingId" | "sameCarers" | "about" | "carers">;

const SAME_CARERS = "Is the request about the same carers for both children?";

export function useBookingForm(query: { requestType: string; sittingId?: string }): Api["BookingForm"] {
  const caseId = useId();
  return useRead(JSON.stringify(query), () =>
    body(api.GET("/cases/{caseId}/booking-form", { params: { path: { caseId }, query } })),
  );
}

interface Props {
  requestType: string;
  sittingId: string;
  /** The booking of the sibling with whom the child is heard. */
  sibling?: Api["BookingSummary"];
}

/** The rest of a booking once its sitting is chosen: its carers, and the council's own questions. */
export function BookingDetails({ requestType, sittingId, sibling }: Props): ReactElement {
  const { sitting, notOffered } = useSitting(sittingId);
  const isAboutCarers = "carers" in fieldsOf(useBookingForm({ requestType, sittingId }).schema ?? {});
  const settled = { requestType, sittingId, withBookingId: sibling?.id };

  function withSibling(sameCarers: boolean): ReactElement {
    if (!sameCarers || !sibling?.carers.length) return <WhichCarers settled={{ ...settled, sameCarers }} />;
    return (
      <>
        <p>
          Carers: <strong>{listOf(sibling.carers)}</strong>, as for {nameOf(sibling.child)}.
        </p>
        <Questions settled={{ ...settled, sameCarers, carers: sibling.carers }} />
      </>
    );
  }

  const answers: Choices = [
    ["yes", "Yes"],
    ["no", "No"],
  ];
  return (
    <Offered by={{ ...sitting, notOffered }} operation="createBooking">
      {!isAboutCarers ? (
        <Questions settled={settled} />
      ) : sibling ? (
        <Choice name={sibling.id} title={SAME_CARERS} choices={answers} empty="">
          {(answer) => withSibling(answer === "yes")}
        </Choice>
      ) : (
        <WhichCarers settled={settled} />
      )}
    </Offered>
  );
}

/**
 * Asks which carers the booking is about. An answer is preselected only if it is the server's default, and has names to
 * check.
 */
function WhichCarers({ settled }: { settled: Settled }): ReactElement {
  const { requestType, sittingId } = settled;
  const { presentCarers, carersByDefault } = useBookingForm({ requestType, sittingId });
  const isKnown = presentCarers.length > 0;
  const choices: Choices<"named" | "present" | "next"> = [
    ["next", "Carers to whom the child is to move"],
    ["present", isKnown ? "The present carers, but those names are wrong" : "The present carers"],
  ];
  if (isKnown) choices.unshift(["named", `The present carers: ${listOf(presentCarers)}`]);
  const present = carersByDefault ? undefined : "present_carers";
  return (
    <Choice
      name={`carers ${requestType}`}
      title="Which carers is the request about?"
      choices={isKnown ? choices : choices.toReversed()}
      suggested={isKnown && carersByDefault ? "named" : undefined}
      empty=""
    >
      {(answer) => (
        <Questions
          settled={{
            ...settled,
            about: answer === "next" ? "next_carers" : present,
            carers: answer === "named" ? presentCarers : undefined,
          }}
        />
      )}
    </Choice>
  );
}

function Questions({ settled }: { settled: Settled }): ReactElement {
  const caseId = useId();
  const { requestType, sittingId, withBookingId } = settled;
  const whole = useBookingForm({ requestType, sittingId }).schema ?? {};
  const isAboutCarers = "carers" in fieldsOf(whole);
  const asksCarers = isAboutCarers && !settled.carers;
  const own = without<Request>(whole, "caseId", "sittingId", "requestType", "carers");
  const form = withBookingId ? without<Request>(own, "session") : own;
  const schema: Schema = {
    ...form,
    properties: {
      ...(asksCarers && { carers: carersField("Names of the carers") }),
      ...(withBookingId && !isAboutCarers && { sameCarers: { type: "boolean", title: SAME_CARERS } }),
      ...fieldsOf(isAboutCarers ? mapFields(form, onlyPlans) : form),
    },
    required: [...(form.required ?? []), "carers"],
  };

  async function save(answers: Request, header: Guards): Promise<Saved> {
    // Without a session, the server would choose one for the user.
    if (fieldsOf(schema).session && !answers.session) throw mistake("/session", "Choose the session.");
    const { id, booking } = await body(
      api.POST("/bookings", { params: { header }, body: { ...settled, ...answers, caseId } }),
    );
    return {
      to: paths.booking(id),
      message: booking.status === "listed" ? "The child is booked." : "The child is on the waiting list.",
    };
  }

  return (
    <Form
      schema={schema}
      uiSchema={{ "ui:options": { folded: ["requestedBy", "about", "waitIfFull"] } }}
      button="Book"
      cancel={paths.child(caseId)}
      asksIfUnusual
      save={save}
    />
  );
}

/** Removes the choices about carers from the field `about`, because `WhichCarers` has already asked that. */
function onlyPlans(field: Schema, name: string): Schema {
  if (name !== "about") return field;
  const plans = (field.oneOf as Schema[]).filter((one) => !["present_carers", "next_carers"].includes(`${one.const}`));
  return { ...field, title: "The plan that it is about, if not the present one", oneOf: plans };
}
