import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useBooking } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { fieldsOf, longText, type Schema, type Values } from "../../forms/schema";
import { paths } from "../../paths";
import { decisionOf, FOLDED, forStaff } from "../item/outcomes";
import { useDecision, useHearing } from "../item/reads";
import { BookingPage } from "./BookingPage";

export function CorrectDecision(): ReactElement {
  const { correction, recommendationId } = useHearing();
  const what = correction?.decisionId === recommendationId ? "recommendation" : "decision";
  return (
    <BookingPage title={`Correct the ${what}`}>
      {correction ? <Correction correction={correction} what={what} /> : <p>There is nothing that you can correct.</p>}
    </BookingPage>
  );
}

export function WhatCorrectingDoes({ what }: { what: string }): ReactElement {
  return (
    <div className="narrow">
      <p>The form has what was recorded. The child's history will show both versions, and why you corrected it.</p>
      <ul className="govuk-list govuk-list--bullet">
        <li>
          If you keep the outcome and any carers, the {what} still stands, with its tasks and letters. Only the tasks of
          an action, date or answer that you change are affected. If the words of a sent letter change, its writer is
          asked whether to send it again.
        </li>
        <li>
          If you change the outcome or the carers, the earlier {what} is withdrawn and replaced. Staff get the tasks of
          the new one, and are asked to tell those who were sent a letter.
        </li>
      </ul>
    </div>
  );
}

function Correction({ correction, what }: { correction: Api["CorrectionForm"]; what: string }): ReactElement {
  const { decisionId, outcomes, recorded } = correction;
  const decision = useDecision(decisionId);
  const to = paths.agendaItem(useBooking().id);

  function form(outcome: string): ReactElement {
    const own = forStaff(outcomes.find(({ code }) => code === outcome)?.schema ?? {});
    const schema: Schema = {
      ...own,
      properties: {
        ...fieldsOf(own),
        outcome: { readOnly: true, type: "string" },
        reason: longText("What was wrong?"),
      },
      required: [...(own.required ?? []), "reason"],
    };

    async function save(answers: Values, header: Guards): Promise<Saved> {
      const request = { reason: String(answers.reason ?? ""), decision: decisionOf(own, outcome, answers) };
      const params = { path: { decisionId }, header };
      const { findings } = await body(api.POST("/decisions/{decisionId}/correction", { params, body: request }));
      return { to, message: `The ${what} is corrected.`, warnings: findings };
    }

    return (
      <Form
        schema={schema}
        uiSchema={{ "ui:options": { folded: FOLDED } }}
        stored={recorded}
        within="/decision"
        etag={decision.etag}
        button="Save the correction"
        cancel={to}
        save={save}
      />
    );
  }

  return (
    <Offered by={decision} operation="correctDecision">
      <WhatCorrectingDoes what={what} />
      <Choice
        name={decisionId}
        title="What was the outcome?"
        choices={outcomes.map(({ code, label }) => [code, label])}
        suggested={decision.outcome}
        empty="No outcome is possible now. Check the sitting's attendance."
      >
        {form}
      </Choice>
    </Offered>
  );
}
