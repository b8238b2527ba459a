import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { can, choices } from "../../api/council";
import { useId } from "../../api/read";
import type { Api } from "../../api/types";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { date, longText, object, oneOf, text } from "../../forms/schema";
import { ChildPage } from "./ChildPage";

const isForAnother = !can("panel.decide");
const SCHEMA = object<Api["UrgentDecisionRecord"]>(
  {
    outcome: oneOf("What was decided?", choices("outcomes")),
    rationale: longText("Reasons for the decision"),
    reason: longText("Why could it not wait for the panel?"),
    decidedOn: date("Date of the decision, if not today"),
    decidedBy: oneOf("Post of the person who decided", choices("roles")),
    onBehalfOf: isForAnother && text("Name of the person who decided"),
  },
  isForAnother ? ["outcome", "rationale", "decidedBy", "onBehalfOf"] : ["outcome", "rationale"],
);

export function DecideUrgently(): ReactElement {
  const caseId = useId();
  const to = `/children/${caseId}`;

  function form(requestType: string): ReactElement {
    async function save(answers: Api["UrgentDecisionRecord"], header: Guards): Promise<Saved> {
      const { findings } = await body(
        api.POST("/urgent-decisions", { params: { header }, body: { ...answers, caseId, requestType } }),
      );
      return { to, message: "The decision is recorded.", warnings: findings };
    }
    return <Form schema={SCHEMA} button="Record the decision" cancel={to} save={save} />;
  }

  return (
    <ChildPage title="Record a decision outside panel" operation="recordUrgentDecision">
      <Choice
        title="What was the request?"
        choices={choices("request_types")}
        empty="The council's policy has no requests."
      >
        {form}
      </Choice>
    </ChildPage>
  );
}
