import type { ReactNode } from "react";
import type { Api } from "../api/types";
import { Tag } from "./Tag";

type Code = Api["BookingSummary"]["standing"];

/** Whether more is awaited than the usual hearing. */
export function isAwaited(standing: Code): standing is "awaiting_decision" | "awaiting_ratification" {
  return standing === "awaiting_decision" || standing === "awaiting_ratification";
}

/** Where a request stands. A booking's own status also shows if it has left the agenda, or nothing else is awaited. */
export function Standing({ standing, status }: { standing: Code; status?: string | null }): ReactNode {
  if (!isAwaited(standing)) return status && <Tag status={status} />;
  return (
    <>
      <Tag status={standing} /> {status && status !== "listed" && status !== "decided" && <Tag status={status} />}
    </>
  );
}
