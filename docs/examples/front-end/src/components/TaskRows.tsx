import type { ReactElement } from "react";
import { api } from "../api/client";
import { label } from "../api/council";
import { type Pages, usePages } from "../api/read";
import type { operations } from "../api/schema";
import type { Api } from "../api/types";
import { day, nameOf, prose } from "../format";
import { paths } from "../paths";
import { isOpen, pageOfChild, postOf, wayOfTask } from "../steps";
import { Link } from "./links";
import { Table } from "./Table";
import { WayLink } from "./WayLink";

type Filter = NonNullable<operations["listTasks"]["parameters"]["query"]>;

export function useTasks(filter: Filter): Pages<Api["TaskView"]> {
  return usePages(JSON.stringify(filter), (cursor) =>
    api.GET("/tasks", {
      params: { query: { ...filter, withoutOverdueNotices: true, cursor, limit: filter.mine ? 10 : 25 } },
    }),
  );
}

/** The tasks that match a filter. Each links to the screen on which it is completed. */
export function TaskRows({ filter, empty }: { filter: Filter; empty: string }): ReactElement {
  const tasks = useTasks(filter);
  return (
    <Table
      rows={tasks}
      empty={empty}
      idOf={({ id }) => id}
      columns={{
        Task: (task) => title(task, filter.mine ? task.followUp.assigneeName : null),
        ...(!filter.caseId && { Child: child }),
        ...(!filter.mine && {
          For: ({ followUp }: Api["TaskView"]) => followUp.assigneeName ?? label("roles", postOf(followUp)),
        }),
        Due: due,
      }}
    />
  );
}

/**
 * A task's title as a link. A task that is assigned to one person can stay on their colleagues' list, so the assignee
 * is named.
 */
function title(task: Api["TaskView"], assignee?: string | null): ReactElement {
  const page = paths.task(task.id);
  const way = isOpen(task.followUp) ? wayOfTask(task) : undefined;
  return (
    <>
      <WayLink way={{ to: page, ...way, name: prose(task.title) }} />
      {assignee && <span className="quiet">For {assignee}</span>}
      {task.followUp.note && <span className="quiet typed">{task.followUp.note}</span>}
      {way && (
        <span className="quiet">
          <Link to={page}>About this task</Link>
        </span>
      )}
    </>
  );
}

function child(task: Api["TaskView"]): ReactElement | null {
  return task.followUp.caseId ? (
    <Link to={pageOfChild(task.followUp.caseId, task.followUp)}>{nameOf(task)}</Link>
  ) : null;
}

function due({ followUp }: Api["TaskView"]): ReactElement | string {
  const { status, dueOn, completedOn, details } = followUp;
  if (status === "cancelled") return details.cancelledBy ? "Dropped" : "No longer needed";
  if (completedOn) return `Done on ${day(completedOn)}`;
  const date = <span className="one-line">{day(dueOn) || "No date"}</span>;
  return status === "overdue" ? <span className="late">{date} (overdue)</span> : date;
}
