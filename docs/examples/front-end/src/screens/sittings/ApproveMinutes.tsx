import { type ReactElement, type ReactNode, useState } from "react";
import { api } from "../../api/client";
import { can } from "../../api/council";
import { Refusal } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Summary } from "../../components/Summary";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { date, isSame, object, text } from "../../forms/schema";
import type { Address } from "../../paths";
import { Gaps } from "./Gaps";
import { MinutesPage } from "./MinutesPage";
import { Entry, generalRows, lastShown } from "./MinutesText";

const CHANGED = "The minutes are not approved, because they have just changed. Read any new text above first.";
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

function form(view: Api["MinutesView"], to: Address): ReactElement {
  const { id: minutesId, etag } = view;

  async function save(body: Api["SittingMinutesApproval"], header: Guards): Promise<Saved> {
    try {
      await api.POST("/minutes/{minutesId}/approval", { params: { path: { minutesId }, header }, body });
    } catch (failure) {
      if (failure instanceof Refusal && failure.status === 412) failure.message = CHANGED;
      throw failure;
    }
    return { to, message: "The minutes are approved." };
  }

  return (
    <>
      <p>The chair approves the minutes as a true record. After that, a change needs a new approval.</p>
      <Unread key={minutesId} view={view} />
      <Gaps view={view} />
      <Form schema={SCHEMA} etag={etag} button="Approve" cancel={to} save={save} />
    </>
  );
}

/** Shows the parts of the minutes that the user has not seen on the Minutes screen, so that no one approves a text unseen. */
function Unread({ view }: { view: Api["MinutesView"] }): ReactNode {
  const wasRead = lastShown.view?.id === view.id;
  const [seen] = useState((wasRead && lastShown.view) || view);
  const frame = (one: Api["MinutesView"]): unknown => [generalRows(one), one.entries.map(({ bookingId }) => bookingId)];
  const hasNewFrame = !isSame(frame(seen), frame(view));
  const changed = view.entries.filter((entry, index) => !isSame(entry, seen.entries[index]));
  const showsAll = !wasRead || hasNewFrame;
  return (
    <>
      {(hasNewFrame || changed.length > 0) && (
        <p className="govuk-inset-text" role="alert">
          <span className="late">The minutes have changed since you read them.</span>{" "}
          {showsAll ? "This is the new text." : "These items have new text, and the others are as you read them."}
        </p>
      )}
      {showsAll && <Summary rows={generalRows(view)} />}
      {(showsAll ? view.entries : changed).map((entry) => (
        <Entry key={entry.bookingId} entry={entry} />
      ))}
    </>
  );
}
