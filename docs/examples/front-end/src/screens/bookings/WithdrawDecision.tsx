import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { nameOf } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("What was wrong?") }, ["reason"]);

export function WithdrawDecision(): ReactElement {
  const path = { decisionId: useId() };
  const decision = useRead("decision", () => body(api.GET("/decisions/{decisionId}", { params: { path } })));
  const what = decision.kind === "recommendation" ? "recommendation" : "decision";
  const to = decision.bookingId ? paths.booking(decision.bookingId) : paths.child(decision.caseId);

  async function save(answers: Api["ChangeReason"], header: Guards): Promise<Saved> {
    await api.POST("/decisions/{decisionId}/withdrawal", { params: { path, header }, body: answers });
    return { to, message: `The ${what} is withdrawn. You can now record the right one.` };
  }

  return (
    <Page title={`Withdraw a wrong ${what}`} caption={nameOf(decision.child)} back={[to, "Back"]}>
      <p>The {what} stays in the child's history, marked as withdrawn. Its open tasks and actions are dropped.</p>
      {decision.bookingId && decision.operations.includes("correctDecision") && (
        <p>
          To change its outcome or its words, and keep its actions,{" "}
          <Link to={paths.correctDecision(decision.bookingId)}>correct it instead</Link>.
        </p>
      )}
      <Offered by={decision} operation="withdrawDecision">
        <Form schema={SCHEMA} etag={decision.etag} button={`Withdraw the ${what}`} cancel={to} save={save} />
      </Offered>
    </Page>
  );
}
