import type { ReactElement } from "react";
import { useParams } from "react-router";
import { api } from "../../api/client";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { AccessPage, useRestriction } from "./AccessPage";
import { kindOf, useNames } from "./entries";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("Reason") }, ["reason"]);

export function EndAccess(): ReactElement {
  const { part: accessId = "" } = useParams();
  const { caseId, access, exclusions } = useRestriction();
  const nameOf = useNames();
  const entry = [...access, ...exclusions].find(({ id }) => id === accessId);
  const to = paths.caseAccess(caseId);
  const what = entry?.excluded ? "exclusion" : "access";

  async function save(body: Api["ChangeReason"], header: Guards): Promise<Saved> {
    await api.POST("/case-access/{accessId}/revocation", { params: { path: { accessId }, header }, body });
    const others = (entry?.excluded ? exclusions : access).filter(
      (one) => one.person === entry?.person && one !== entry,
    );
    const message = `This person has another ${what}, which goes on. End that too if you mean to.`;
    return { to, message: `The ${what} has ended.`, warnings: others.length > 0 ? [{ message }] : [] };
  }

  return (
    <AccessPage title={`End the ${what}`}>
      <Offered by={entry ?? { operations: [] }} operation="revokeCaseAccess">
        <p>{entry && `${kindOf(entry)}: ${nameOf(entry.person)}`}</p>
        {entry?.endsWithPost && (
          <p className="govuk-inset-text">
            The case names this person. They will no longer see the child or the child's tasks, so give the work to
            someone else.
          </p>
        )}
        <Form schema={SCHEMA} etag={entry?.etag} button={`End the ${what}`} cancel={to} save={save} />
      </Offered>
    </AccessPage>
  );
}
