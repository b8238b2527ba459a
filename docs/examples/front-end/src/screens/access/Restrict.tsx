import type { ReactElement } from "react";
import { api } from "../../api/client";
import { label } from "../../api/council";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { AccessPage, useRestriction } from "./AccessPage";
import { useNames } from "./entries";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("Reason") }, ["reason"]);

export function Restrict(): ReactElement {
  const { caseId, etag, restricted, openTo } = useRestriction();
  const nameOf = useNames();
  const named = openTo.flatMap(({ basis, person, post }) =>
    basis === "post" && person ? [`${nameOf(person)} (${label("roles", post)})`] : [],
  );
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
          : "The staff whom the case names will still see the child, unless you exclude them. Everyone else, including you, will need to be given access. Brothers and sisters have their own cases: restrict each one that must be hidden."}
      </p>
      {!restricted && <p>The case names {named.join(", ") || "no one"}.</p>}
      <Form name={title} schema={SCHEMA} etag={etag} button={title} cancel={to} save={save} />
    </AccessPage>
  );
}
