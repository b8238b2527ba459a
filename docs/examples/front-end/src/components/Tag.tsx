import type { ReactElement } from "react";
import { label } from "../api/council";

const COLOURS = {
  green: [
    "approved",
    "completed_late",
    "completed_on_time",
    "decided",
    "distributed",
    "held",
    "quorate",
    "received",
    "signed_off",
  ],
  red: ["missing", "not_quorate", "overdue", "removed_from_list"],
  yellow: ["awaiting_decision", "awaiting_ratification", "awaiting_signatures", "deferred", "draft"],
  grey: ["cancelled", "closed", "corrected", "dropped", "replaced", "skipped", "taken_back", "withdrawn"],
};

/** Plainer words for some statuses, which replace the server's labels. */
const WORDS: Record<string, string> = {
  awaiting_decision: "Waiting for the decision",
  awaiting_ratification: "Waiting for ratification",
  corrected: "Corrected",
  distributed: "Approved and sent out",
  dropped: "Dropped",
  listed: "On the agenda",
  no_signature_rule: "No signature needed",
  replaced: "Replaced",
  removed_from_list: "Taken off for late papers",
};

/** A record's status. */
export function Tag({ status }: { status: string }): ReactElement {
  const colour = Object.entries(COLOURS).find(([, statuses]) => statuses.includes(status))?.[0];
  return (
    <strong className={colour ? `govuk-tag govuk-tag--${colour}` : "govuk-tag"}>
      {WORDS[status] ?? label("server", status)}
    </strong>
  );
}
