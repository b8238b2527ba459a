import type { ReactElement } from "react";
import { useSearchParams } from "react-router";
import { api } from "../../api/client";
import { usePages } from "../../api/read";
import { ChildRows } from "../../components/ChildRows";
import { DataDay } from "../../components/DataDay";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { day, joined, prose } from "../../format";
import { paths } from "../../paths";
import { FilterBar } from "./FilterBar";
import { filtersInWords, listAt, useFigures, useFilters } from "./filters";
import { WeeklyFiles } from "./WeeklyFiles";

/** Each list, with its name, its figure in the summary, and whether it has a tab while it is empty. */
const LISTS = [
  ["overdue", "Overdue", "overdue", true],
  ["breaches", "Breaches of the law", "breaches", false],
  ["new", "Newly overdue", "newSince", true],
  ["resolved", "Resolved", "resolvedSince", true],
  ["waiting_longest", "Waiting too long", "waitingLongest", false],
  ["due_soon", "Due soon", "dueSoon", false],
  ["accepted", "Delay accepted", "accepted", false],
  ["questions", "Questions", "questions", false],
  ["missing_data", "Missing data", "missingData", false],
  ["not_in_files", "No longer in the data", "notInFiles", false],
  ["no_permanent_home", "No permanent home", "noPermanentHome", false],
  ["in_care", "All children", "inCare", true],
] as const;

export function WeeklyList(): ReactElement {
  const [search] = useSearchParams();
  const [list, name] = LISTS.find(([code]) => code === search.get("list")) ?? LISTS[0];
  const [filters, matter] = [useFilters(), search.get("matter") ?? undefined];
  const figures = useFigures();
  const query = { ...filters, list, matter, since: figures.since, sort: "gravity" } as const;
  const rows = usePages("rows", (cursor) => api.GET("/overdue-children", { params: { query: { ...query, cursor } } }));
  const { summary, complete } = rows.first;
  const notes: Partial<Record<typeof list, string>> = {
    new: `These children have an overdue matter that they did not have on ${day(figures.since)}. Some had another one then. A delay whose acceptance has ended is not new.`,
    resolved: `These matters were overdue on ${day(figures.since)}, and have ended.`,
    due_soon: `These steps are due by ${day(summary.dueSoonTo)}.`,
    missing_data:
      "The table of missing facts has those facts that staff can fill in, with the children's names. Fill in its column “value”, give the file to the person who runs imports, and then delete it.",
  };
  return (
    <Page
      title="Weekly list"
      heading={joined(["Weekly list", filtersInWords(filters, figures)], ": ")}
      caption={joined([day(summary.asOf), summary.knownTo && `data up to ${day(summary.knownTo)}`], " · ")}
    >
      <DataDay {...summary} />
      <FilterBar
        filters={filters}
        teams={figures.teams}
        stages={figures.stages}
        addressOf={(chosen) => listAt(list, chosen)}
      />
      <nav className="tabs inline" aria-label="Lists">
        {LISTS.filter(([code, , figure, isKept]) => isKept || code === list || summary[figure]).map(
          ([code, title, figure]) => (
            <Link key={code} to={listAt(code, filters)} aria-current={code === list && !matter ? "page" : undefined}>
              {title} ({summary[figure]})
            </Link>
          ),
        )}
      </nav>
      <div className="spread">
        <h2>{matter ? `${name}: ${rows.items[0]?.reason.title ?? "one kind"}` : name}</h2>
        <Link to={paths.allTasks({ show: "agreed", team: filters.team, socialWorker: filters.socialWorker })}>
          See the agreed actions
        </Link>
      </div>
      {notes[list] && <p>{notes[list]}</p>}
      <WeeklyFiles filters={filters} list={[list, "this list"]} matter={matter} />
      <List name="Weekly list">
        <ChildRows
          rows={rows}
          empty={
            figures.teams.length === 0
              ? "You have no children in care to check. Children come from the council's case system."
              : "No child is on this list."
          }
        />
      </List>
      {rows.items.length > 1 && <p className="quiet">{summary.order}</p>}
      {!complete && <p>You see only the children that you have access to.</p>}
      {summary.notChecked && <p className="govuk-inset-text">{prose(summary.notChecked)}</p>}
    </Page>
  );
}
