import type { ReactNode } from "react";
import type { Api } from "../api/types";
import { Tag } from "./Tag";

type Code = Api["BookingSummary"]["standing"];

/** Whether a request waits for a decision on a recommendation, or for the panel to ratify an urgent decision. */
export function isAwaited(standing: Code): standing is "awaiting_decision" | "awaiting_ratification" {
  return standing === "awaiting_decision" || standing === "awaiting_ratification";
}

/** Tags a request with what it waits for. The booking's status is shown if it waits for nothing, or has left the agenda. */
export function Standing({ standing, status }: { standing: Code; status?: string | null }): ReactNode {
  if (!isAwaited(standing)) return status && <Tag status={status} />;
  return (
    <>
      <Tag status={standing} /> {status && status !== "listed" && status !== "decided" && <Tag status={status} />}
    </>
  );
}
