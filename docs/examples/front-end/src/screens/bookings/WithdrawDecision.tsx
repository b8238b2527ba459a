import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { nameOf } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("What was wrong?") }, ["reason"]);

export function WithdrawDecision(): ReactElement {
  const path = { decisionId: useId() };
  const decision = useRead("decision", () => body(api.GET("/decisions/{decisionId}", { params: { path } })));
  const to = decision.bookingId ? `/bookings/${decision.bookingId}` : `/children/${decision.caseId}`;

  async function save(answers: Api["ChangeReason"], header: Guards): Promise<Saved> {
    await api.POST("/decisions/{decisionId}/withdrawal", { params: { path, header }, body: answers });
    return { to, message: "The decision is withdrawn. You can now record the right one." };
  }

  return (
    <Page title="Withdraw a wrong decision" caption={nameOf(decision.child)} back={[to, "Back"]}>
      <p>The decision stays in the child's history, marked as withdrawn.</p>
      <Offered by={decision} operation="withdrawDecision">
        <Form schema={SCHEMA} etag={decision.etag} button="Withdraw the decision" cancel={to} save={save} />
      </Offered>
    </Page>
  );
}
