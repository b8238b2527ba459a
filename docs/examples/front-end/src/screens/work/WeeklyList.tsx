import type { ReactElement } from "react";
import { createSearchParams, Link, useSearchParams } from "react-router";
import { api, body } from "../../api/client";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { ChildRows } from "../../components/ChildRows";
import { Download } from "../../components/Download";
import { Page } from "../../components/Page";
import { count, day, prose } from "../../format";

/** Each list, with its name and its figure in the summary. */
const LISTS = [
  ["overdue", "Overdue", "overdue"],
  ["due_soon", "Due soon", "dueSoon"],
  ["waiting_longest", "Waiting longest", "waitingLongest"],
  ["accepted", "Delay accepted", "accepted"],
  ["missing_data", "Missing data", "missingData"],
  ["questions", "Questions", "questions"],
  ["not_in_files", "Not in the latest files", "notInFiles"],
] as const;

export function WeeklyList(): ReactElement {
  const [search] = useSearchParams();
  const list = LISTS.find(([code]) => code === search.get("list"))?.[0] ?? "overdue";
  const team = search.get("team");
  const { items, summary, complete } = useRead("rows", () => readList(list, team));
  const teams = [...new Set(items.map((row) => row.team))].toSorted();
  const rowsOf = (name: string | null): Api["OverdueChild"][] => items.filter((row) => row.team === name);
  const address = (code: string, name: string | null): string =>
    `?${createSearchParams({ list: code, ...(name && { team: name }) })}`;
  return (
    <Page title="Weekly list" caption={`${day(summary.asOf)} · ${count(summary.checked, "child", "children")} checked`}>
      {summary.oldDataEndsOn && (
        <p className="govuk-inset-text">
          The records end on {day(summary.oldDataEndsOn)}, so later steps are not shown.
        </p>
      )}
      <nav className="tabs inline" aria-label="Lists">
        {LISTS.filter(([code, , figure]) => code === "overdue" || code === list || summary[figure] > 0).map(
          ([code, name, figure]) => (
            <Link key={code} to={address(code, team)} aria-current={code === list ? "page" : undefined}>
              {name} ({summary[figure]})
            </Link>
          ),
        )}
      </nav>
      {(team || teams.length > 1) && (
        <nav className="tabs inline" aria-label="Teams">
          Team:
          <Link to={address(list, null)} aria-current={team ? undefined : "page"}>
            All
          </Link>
          {(team ? [team] : teams).map(
            (name) =>
              name && (
                <Link key={name} to={address(list, name)} aria-current={team ? "page" : undefined}>
                  {name} ({rowsOf(name).length})
                </Link>
              ),
          )}
        </nav>
      )}
      {list === "missing_data" && (
        <p>
          <Download path="/overdue-children?fillIn=true" name="missing" mediaType="text/csv">
            Download the table of missing facts (CSV)
          </Download>
          <span className="quiet">
            It has children's names. Fill in the column “value”, give the file to the person who runs imports, and then
            delete it.
          </span>
        </p>
      )}
      {items.length === 0 && (
        <p>
          {summary.checked === 0
            ? "You have no children in care to check. Children come from the council's case system."
            : "No child is on this list."}
        </p>
      )}
      {teams.map((name) => (
        <section key={name ?? ""}>
          <h2>{name ? `Team: ${name}` : "Without a team"}</h2>
          <ChildRows rows={rowsOf(name)} empty="" />
        </section>
      ))}
      {!complete && <p>You see only the children that you have access to.</p>}
      {summary.notChecked && <p className="govuk-inset-text">{prose(summary.notChecked)}</p>}
    </Page>
  );
}

/** Reads every page, because a team's children are spread over them. */
async function readList(list: Api["ListKind"], team: string | null, cursor?: string): Promise<Api["OverdueChildPage"]> {
  const page = await body(
    api.GET("/overdue-children", { params: { query: { list, team: team ? [team] : undefined, cursor, limit: 200 } } }),
  );
  return page.nextCursor
    ? { ...page, items: [...page.items, ...(await readList(list, team, page.nextCursor)).items] }
    : page;
}
