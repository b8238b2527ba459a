import type { ReactElement, ReactNode } from "react";
import { api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { day, listOf } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { AccessPage, useRestriction } from "./AccessPage";
import { whyRestricted } from "./causes";
import { useNames } from "./entries";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("Reason") }, ["reason"]);

function whatEnds(causes: string[]): string {
  const opens = "Everyone whose role covers the child will see the case again. Exclusions stay.";
  if (!causes.includes("adoption")) return opens;
  if (causes.includes("awaiting_list")) return "This ends only the wait for the list. The case stays sealed.";
  return `This lifts the seal, which keeps an adopted child's birth name and new name apart. ${opens}`;
}

export function Restrict(): ReactElement {
  const { caseId, etag, restricted, restrictions, openTo } = useRestriction();
  const nameOf = useNames();
  const named = openTo.flatMap(({ basis, person, post }) =>
    basis === "post" && person ? [`${nameOf(person)} (${label("roles", post)})`] : [],
  );
  const to = paths.caseAccess(caseId);
  const title = restricted ? "Lift the restriction" : "Restrict the case";

  async function save({ reason }: Api["ChangeReason"], header: Guards): Promise<Saved> {
    const params = { path: { caseId }, header };
    const change = { restricted: !restricted, reason };
    const after = await body(api.PUT("/cases/{caseId}/restriction", { params, body: change }));
    if (restricted && after.restricted)
      return { to, message: "The case no longer waits for the list. It stays sealed." };
    return { to, message: restricted ? "The restriction is lifted." : "The case is restricted." };
  }

  return (
    <AccessPage title={title}>
      {restricted && <p className="govuk-inset-text">{whyRestricted(restrictions)}</p>}
      <p>
        {restricted
          ? whatEnds(restrictions.map(({ cause }) => cause))
          : "The staff whom the case names will still see the child, unless you exclude them. Everyone else, including you, will need to be given access. Brothers and sisters have their own cases: restrict each one that must be hidden."}
      </p>
      {!restricted && <p>The case names {named.join(", ") || "no one"}.</p>}
      {!restricted && can("panel.read") && <Booked caseId={caseId} />}
      <Form name={title} schema={SCHEMA} etag={etag} button={title} cancel={to} save={save} />
    </AccessPage>
  );
}

function Booked({ caseId }: { caseId: string }): ReactNode {
  const { items } = useRead("bookings", () =>
    body(api.GET("/bookings", { params: { query: { caseId, status: ["listed"] } } })),
  );
  return (
    items.length > 0 && (
      <p className="govuk-inset-text">
        The child is on the agenda of {listOf(items.map(({ heldOn }) => day(heldOn)))}. The chair, the members and the
        administrator will no longer see that item, so give access to those who are to hear it.
      </p>
    )
  );
}
