import type { Api } from "../../api/types";
import { joined } from "../../format";

interface Apologies {
  reason?: string | null;
  substitute?: { personRef: string } | null;
  withdrawnOn?: string | null;
}

/** The task to agree a member's own apologies. */
export const AGREE_APOLOGIES = "agree_apologies";

export function apologiesOf({ code, details }: Api["FollowUpView"]): Apologies | undefined {
  return code === AGREE_APOLOGIES ? (details.apologies as Apologies) : undefined;
}

export function statusOfApologies(task: Api["FollowUpView"]): string {
  if (apologiesOf(task)?.withdrawnOn) return "Taken back";
  if (task.completedOn) return "Agreed";
  return task.status === "cancelled" ? "Refused" : "Not answered yet";
}

/** The status of a member's apologies, followed by the administrator's note or reason. */
export function answerToApologies(task: Api["FollowUpView"]): string {
  const { cancelledBecause, reopenedBecause } = task.details as Record<string, string | undefined>;
  const words = task.completedOn ? task.note : (cancelledBecause ?? reopenedBecause);
  return joined([statusOfApologies(task), !apologiesOf(task)?.withdrawnOn && words], ": ");
}
