import type { ReactElement } from "react";
import { all, api } from "../../api/client";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Table } from "../../components/Table";
import { WayLink } from "../../components/WayLink";
import { joined, nameOf, prose } from "../../format";
import { paths } from "../../paths";
import { pageOfChild } from "../../steps";
import { StaffName } from "./StaffName";

interface Props {
  filter: { team?: string[]; socialWorker?: string[]; code?: string[] };
  /** Only the tasks that this clause requires. */
  clause?: string;
}

const KINDS: Api["FollowUpKind"][] = ["action", "letter", "record", "distribution"];

/** The tasks that a person has dropped, the latest first. */
export function DroppedTasks({ filter, clause }: Props): ReactElement {
  const tasks = useRead("dropped", () =>
    all((page) =>
      api.GET("/tasks", {
        params: { query: { ...page, ...filter, dropped: true, kind: filter.code ? undefined : KINDS } },
      }),
    ),
  )
    .filter(({ followUp }) => !clause || followUp.clauses.includes(clause))
    .toSorted((one, other) => Date.parse(other.followUp.updatedAt) - Date.parse(one.followUp.updatedAt));
  return (
    <Table
      rows={tasks}
      empty="There are none that you can see."
      idOf={({ id }) => id}
      columns={{
        Task: (task) => (
          <>
            <WayLink way={{ to: paths.task(task.id), name: prose(task.title) }} />
            {task.followUp.operations.includes("reopenFollowUp") && (
              <span className="quiet">
                <WayLink
                  way={{ to: paths.reopenTask(task.id), name: "Reopen" }}
                  about={joined([prose(task.title), nameOf(task)])}
                />
              </span>
            )}
          </>
        ),
        Child: (task) =>
          task.followUp.caseId && <Link to={pageOfChild(task.followUp.caseId, task.followUp)}>{nameOf(task)}</Link>,
        "Dropped by": ({ followUp }) => <StaffName userId={followUp.details.cancelledBy ?? ""} />,
        Reason: ({ followUp }) => <span className="typed">{followUp.details.cancelledBecause}</span>,
      }}
    />
  );
}
