import type { ReactElement } from "react";
import { api } from "../../api/client";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { AccessPage, useRestriction } from "./AccessPage";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("Reason") }, ["reason"]);

export function Restrict(): ReactElement {
  const { caseId, etag, restricted } = useRestriction();
  const to = `/access/${caseId}`;
  const title = restricted ? "Lift the restriction" : "Restrict the case";

  async function save({ reason }: Api["ChangeReason"], header: Guards): Promise<Saved> {
    const params = { path: { caseId }, header };
    await api.PUT("/cases/{caseId}/restriction", { params, body: { restricted: !restricted, reason } });
    return { to, message: restricted ? "The restriction is lifted." : "The case is restricted." };
  }

  return (
    <AccessPage title={title}>
      <p>
        {restricted
          ? "Everyone whose role covers the child will see the case again. Exclusions stay."
          : "Only the staff whom the case names, such as the social worker, will still see the child. Everyone else will need to be given access, including the team's manager and you. Brothers and sisters have their own cases: restrict each one that must be hidden."}
      </p>
      <Form name={title} schema={SCHEMA} etag={etag} button={title} cancel={to} save={save} />
    </AccessPage>
  );
}
