import type { ReactElement } from "react";
import { api } from "../../api/client";
import { can } from "../../api/council";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { date, object, text } from "../../forms/schema";
import { Gaps } from "./Gaps";
import { MinutesPage } from "./MinutesPage";

const SCHEMA = object<Api["SittingMinutesApproval"]>(
  {
    onBehalfOf: !can("panel.decide") && text("Name of the chair who approved them"),
    approvedOn: date("Date of the approval, if not today"),
  },
  ["onBehalfOf"],
);

export function ApproveMinutes(): ReactElement {
  return (
    <MinutesPage title="Approve the minutes" operation="approveSittingMinutes">
      {form}
    </MinutesPage>
  );
}

function form(view: Api["MinutesView"], to: string): ReactElement {
  const { id: minutesId, etag } = view;

  async function save(body: Api["SittingMinutesApproval"], header: Guards): Promise<Saved> {
    await api.POST("/minutes/{minutesId}/approval", { params: { path: { minutesId }, header }, body });
    return { to, message: "The minutes are approved." };
  }

  return (
    <>
      <p>The chair approves the minutes as a true record. After that, a change needs a new approval.</p>
      <Gaps view={view} />
      <Form schema={SCHEMA} etag={etag} button="Approve" cancel={to} save={save} />
    </>
  );
}
