import type { ReactNode } from "react";
import type { Api } from "../../api/types";

/** What draft minutes still lack. */
export function Gaps({ view: { entries, complete } }: { view: Api["MinutesView"] }): ReactNode {
  const undecided = entries.filter(
    ({ decision, recommendation, postponed }) => !decision && !recommendation && !postponed,
  );
  const unwritten = entries.filter(({ discussion }) => !discussion);
  const names = (some: Api["MinutesItemView"][]): string => some.map(({ childName }) => childName).join(", ");
  if (undecided.length + unwritten.length === 0 && complete) return null;
  return (
    <div className="govuk-inset-text">
      {undecided.length > 0 && <p className="late">No decision is recorded for: {names(undecided)}.</p>}
      {unwritten.length > 0 && <p>No discussion is written for: {names(unwritten)}.</p>}
      {!complete && <p>These minutes also have a child who is hidden from you. You cannot check that item.</p>}
    </div>
  );
}
