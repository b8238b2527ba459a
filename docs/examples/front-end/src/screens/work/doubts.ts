// What the forms of a task ask before they save it. The server gives the same warnings afterwards.
import type { Api } from "../../api/types";
import { day } from "../../format";

export function doubtsOfDueDate(dueOn: string | null | undefined, today: string): string[] {
  if (!dueOn) return [];
  if (dueOn < today) return [`${day(dueOn)} is in the past, so the task would be overdue at once.`];
  const inTwoYears = `${Number(today.slice(0, 4)) + 2}${today.slice(4)}`;
  return Date.parse(dueOn) > Date.parse(inTwoYears) ? [`${day(dueOn)} is over two years ahead.`] : [];
}

/** The warnings that the user has not confirmed already. */
export function unasked(warnings: Api["RecordWarning"][] | null | undefined): Api["RecordWarning"][] | undefined {
  return warnings?.filter(({ code }) => !["task_repeated", "unusual_due_date"].includes(code));
}
