import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useCase } from "../../api/read";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";

const SCHEMA = object<Api["CaseClose"]>({ reason: longText("Reason") }, ["reason"]);

export function CloseOrReopen(): ReactElement {
  const { id: caseId, etag, status } = useCase();
  const to = paths.child(caseId);
  const isOpen = status === "open";
  const title = isOpen ? "Close the case" : "Reopen the case";

  async function save(answers: Api["CaseClose"], header: Guards): Promise<Saved> {
    const request = { params: { path: { caseId }, header }, body: answers };
    const { warnings } = await body(
      isOpen ? api.PUT("/cases/{caseId}/closure", request) : api.POST("/cases/{caseId}/reopening", request),
    );
    return { to, message: isOpen ? "The case is closed." : "The case is open again.", warnings };
  }

  return (
    <ChildPage title={title} operation={isOpen ? "closeCase" : "reopenCase"}>
      {isOpen && <p>A child who is still in care stays on the weekly list.</p>}
      <Form name={status} schema={SCHEMA} etag={etag} button={title} cancel={to} save={save} />
    </ChildPage>
  );
}
