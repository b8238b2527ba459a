import type { ReactElement } from "react";
import { useSearchParams } from "react-router";
import { can } from "../../api/council";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { TaskRows } from "../../components/TaskRows";
import { daysBefore } from "../../format";
import { type Address, type Filters, paths } from "../../paths";
import { FilterBar } from "../week/FilterBar";
import { useFigures, useFilters } from "../week/filters";
import { DroppedTasks } from "./DroppedTasks";

const VIEWS = [
  ["open", "All open tasks"],
  ["agreed", "Agreed actions"],
  ["done", "Agreed actions done in the last five weeks"],
  ["dropped", "Dropped tasks"],
] as const;

export function AllTasks(): ReactElement {
  return (
    <Page title="Actions and tasks" back={[paths.myWork(), "My work"]}>
      {can("exceptions.read") ? (
        <Filtered />
      ) : (
        <List name="Actions and tasks">
          <TaskRows filter={{}} empty="There are no open tasks that you can see." />
        </List>
      )}
    </Page>
  );
}

/** The tasks about the children of a team or a worker, for a meeting or a supervision. */
function Filtered(): ReactElement {
  const [search] = useSearchParams();
  const [show] = VIEWS.find(([view]) => view === search.get("show")) ?? VIEWS[0];
  const { team, socialWorker } = useFilters();
  const [clause, code] = [search.get("clause") ?? undefined, search.get("code")];
  const { asOf, teams } = useFigures();
  const addressOf = (filters: Filters, view = show): Address => paths.allTasks({ show: view, ...filters });
  const named = teams.flatMap((one) =>
    one.team === null ? [] : [{ ...one, workers: one.workers.filter((worker) => worker.socialWorker !== null) }],
  );
  return (
    <>
      <FilterBar filters={{ team, socialWorker }} teams={named} addressOf={addressOf} />
      <nav className="tabs inline" aria-label="Kinds of task">
        {VIEWS.map(([view, name]) => (
          <Link
            key={view}
            to={addressOf({ team, socialWorker }, view)}
            aria-current={view === show ? "page" : undefined}
          >
            {name}
          </Link>
        ))}
      </nav>
      {show === "dropped" && clause && (
        <p>
          These are the dropped tasks of one rule.{" "}
          <Link to={addressOf({ team, socialWorker })}>See all dropped tasks</Link>
        </p>
      )}
      <List name="Actions and tasks">
        {show === "dropped" ? (
          <DroppedTasks filter={{ team, socialWorker, code: code ? [code] : undefined }} clause={clause} />
        ) : (
          <TaskRows
            filter={{
              team,
              socialWorker,
              ...(show !== "open" && { code: ["other_action"] }),
              ...(show === "done" && { status: ["completed"], completedFrom: daysBefore(asOf, 35) }),
            }}
            empty="There are none that you can see."
          />
        )}
      </List>
    </>
  );
}
