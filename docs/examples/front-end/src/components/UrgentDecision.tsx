import type { ReactNode } from "react";
import type { Api } from "../api/types";

/** The decision outside panel that the panel is asked to ratify. */
export function UrgentDecision({ decision }: { decision: Api["BookingView"]["urgentDecision"] }): ReactNode {
  return (
    decision && (
      <div className="govuk-inset-text">
        <p>
          <strong>Urgent decision, for the panel to ratify</strong>
        </p>
        <p>{decision.summary}</p>
        {decision.reason && <p className="typed">Why it could not wait: {decision.reason}</p>}
      </div>
    )
  );
}
