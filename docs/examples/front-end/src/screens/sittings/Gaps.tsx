import type { ReactNode } from "react";
import { all, api } from "../../api/client";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { FILL_IN_ITEM_FORM } from "../../steps";

/** Lists what a draft of the minutes still lacks. */
export function Gaps({ view: { entries, complete, minutes } }: { view: Api["MinutesView"] }): ReactNode {
  const query = { sittingId: minutes.sittingId, code: [FILL_IN_ITEM_FORM] };
  const forms = useRead("missing forms", () =>
    all((page) => api.GET("/tasks", { params: { query: { ...page, ...query } } })),
  );
  const unanswered = entries.filter(({ bookingId }) => forms.some(({ followUp }) => followUp.bookingId === bookingId));
  const undecided = entries.filter(
    ({ decision, recommendation, postponed }) => !decision && !recommendation && !postponed,
  );
  const unwritten = entries.filter(({ discussion }) => !discussion);
  const names = (some: Api["MinutesItemView"][]): string => some.map(({ childName }) => childName).join(", ");
  if (undecided.length + unwritten.length + unanswered.length === 0 && complete) return null;
  return (
    <div className="govuk-inset-text">
      {undecided.length > 0 && <p className="late">No decision is recorded for: {names(undecided)}.</p>}
      {unanswered.length > 0 && <p className="late">The form of the item is not filled in for: {names(unanswered)}.</p>}
      {unwritten.length > 0 && <p>No discussion is written for: {names(unwritten)}.</p>}
      {!complete && <p>These minutes also have a child who is hidden from you. You cannot check that item.</p>}
    </div>
  );
}
