import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { choices } from "../../api/council";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";

export function DecideUrgently(): ReactElement {
  return (
    <ChildPage title="Record a decision outside panel" operation="recordUrgentDecision">
      <Choice
        title="What was the request?"
        choices={choices("request_types")}
        empty="The council's policy has no requests."
      >
        {(requestType) => <Outcomes requestType={requestType} />}
      </Choice>
    </ChildPage>
  );
}

function Outcomes({ requestType }: { requestType: string }): ReactElement {
  const caseId = useId();
  const to = paths.child(caseId);
  const { outcomes } = useRead(requestType, () =>
    body(api.GET("/cases/{caseId}/urgent-decision-form", { params: { path: { caseId }, query: { requestType } } })),
  );

  async function save(answers: Api["UrgentDecisionRecord"], header: Guards): Promise<Saved> {
    const { findings } = await body(api.POST("/urgent-decisions", { params: { header }, body: answers }));
    return { to, message: "The decision is recorded.", warnings: findings };
  }

  return (
    <Choice
      name="outcome"
      title="What was decided?"
      choices={outcomes.map(({ code, label }) => [code, label])}
      empty="The council's policy does not let anyone decide this request outside panel."
    >
      {(outcome) => (
        <Form
          schema={outcomes.find(({ code }) => code === outcome)?.schema ?? {}}
          button="Record the decision"
          asksIfUnusual
          cancel={to}
          save={save}
        />
      )}
    </Choice>
  );
}
