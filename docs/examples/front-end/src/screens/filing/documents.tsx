// The documents that go on a file in the council's case system. Each is one task.
import type { ReactElement, ReactNode } from "react";
import { all, api } from "../../api/client";
import type { operations } from "../../api/schema";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Download } from "../../components/Download";
import { Link } from "../../components/links";
import { count, joined, listOf, nameOf } from "../../format";
import { paths } from "../../paths";

export type FilingTask = Api["TaskView"] & { filing: Api["FilingView"] };

type Filter = Pick<NonNullable<operations["listTasks"]["parameters"]["query"]>, "caseId" | "sittingId" | "status">;

export async function readFiling(filter: Filter): Promise<FilingTask[]> {
  const query = { ...filter, filing: true, withoutOverdueNotices: true };
  const tasks = await all((page) => api.GET("/tasks", { params: { query: { ...page, ...query } } }));
  return tasks.filter((task): task is FilingTask => task.filing !== null);
}

export function useFiling(sittingId: string): FilingTask[] {
  return useRead("filing", () => readFiling({ sittingId, status: ["open", "completed"] }));
}

/** Whether a filed document has a corrected version among these tasks. Ids are in the order of their creation. */
export function isReplaced({ id, filing, followUp }: FilingTask, tasks: FilingTask[]): boolean {
  const isLater = (other: FilingTask): boolean =>
    filing.document === "decision"
      ? !!followUp.completedOn &&
        !!followUp.bookingId &&
        other.followUp.bookingId === followUp.bookingId &&
        other.id > id
      : (other.filing.revision ?? 0) > (filing.revision ?? Infinity);
  return tasks.some(
    (other) =>
      other.followUp.caseId === followUp.caseId &&
      other.followUp.sittingId === followUp.sittingId &&
      other.followUp.code === followUp.code &&
      isLater(other),
  );
}

/** "2 of 3 documents filed". */
export function progressOf(tasks: FilingTask[]): string {
  const current = tasks.filter((task) => !isReplaced(task, tasks));
  return `${current.filter(({ followUp }) => followUp.completedOn).length} of ${count(current.length, "document")} filed`;
}

/** The document's name. A minute has the number of the revision that last changed it, which may not be the latest revision. */
export function documentName({ filing, followUp }: Pick<FilingTask, "filing" | "followUp">): string {
  if (filing.document === "decision") return "Note of the decision";
  const revision = Number(followUp.details.revision ?? filing.revision);
  return revision > 1 ? `Corrected minute, revision ${revision}` : "Minute";
}

export function whoseFile({ on, owners }: Api["FilingView"]): string {
  if (on === "child") return joined(["The child's", owners[0]?.reference], ": ");
  const names = owners.map(({ name, reference }) => joined([name, reference && `(${reference})`], " "));
  return `The carers': ${listOf(names) || "no names are shown here"}`;
}

export function DownloadToFile({ task }: { task: FilingTask }): ReactElement {
  const { path, document } = task.filing;
  if (!path) return <span>These pages have no approved copy of it.</span>;
  return (
    <Download path={path.replace(/^\/v1\/councils\/[^/]+/, "")}>
      Download the {document === "decision" ? "note" : "minute"} (PDF){" "}
      <span className="govuk-visually-hidden">{nameOf(task)}</span>
    </Download>
  );
}

/** An item of a screen's side menu, if the sitting has anything to file. */
export function FilingLink({ sittingId }: { sittingId: string }): ReactNode {
  const tasks = useFiling(sittingId);
  return (
    tasks.length > 0 && (
      <li>
        <Link to={paths.fileSitting(sittingId)}>File the documents</Link>
        <span className="quiet">{progressOf(tasks)}</span>
      </li>
    )
  );
}
