import type { ReactElement, ReactNode } from "react";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Table } from "../../components/Table";
import { type Address, type Filters, paths } from "../../paths";
import { listAt, ofTeam, ofWorker, teamName, workerName } from "./filters";

/** Each column, with the list that has its children. */
const COLUMNS: [title: string, count: keyof Api["CaseloadCounts"], list: Api["ListKind"]][] = [
  ["Children in care", "inCare", "in_care"],
  ["Overdue", "overdue", "overdue"],
  ["With a breach of law", "breaches", "breaches"],
  ["Waiting too long", "waitingLongest", "waiting_longest"],
  ["Delay accepted", "accepted", "accepted"],
];

interface Row {
  name: string;
  to: Address;
  filters: Filters;
  counts: Api["CaseloadCounts"];
  earlier: Api["CaseloadCounts"] | null;
}

/** The counts by team, or by social worker if there is only one team. */
export function Teams({ teams }: { teams: Api["TeamCounts"][] }): ReactNode {
  if (teams.length === 0) return null;
  const isOne = teams.length === 1;
  const rows = isOne ? teams.flatMap(workers) : teams.map(team);
  const numbers = COLUMNS.map(([title, count, list]) => [
    title,
    ({ name, filters, counts, earlier }: Row): ReactElement => (
      <>
        {counts[count] === 0 ? (
          "0"
        ) : (
          <Link className="number" to={listAt(list, filters)} aria-label={`${counts[count]}: ${title}, ${name}`}>
            {counts[count]}
          </Link>
        )}
        {earlier && <span className="quiet">Last week: {earlier[count]}</span>}
      </>
    ),
  ]);
  return (
    <section>
      <h2>{isOne ? "By social worker" : "By team"}</h2>
      {!isOne && <p>Open a team to see its figures and its social workers.</p>}
      <Table
        rows={rows}
        empty=""
        columns={{
          [isOne ? "Social worker" : "Team"]: ({ name, to }: Row) => <Link to={to}>{name}</Link>,
          ...Object.fromEntries(numbers),
        }}
      />
    </section>
  );
}

function team({ team: name, counts, earlier }: Api["TeamCounts"]): Row {
  const filters = ofTeam(name);
  const to = name === null ? listAt("in_care", filters) : paths.overview({ team: name });
  return { name: teamName(name), to, filters, counts, earlier };
}

function workers(own: Api["TeamCounts"]): Row[] {
  return own.workers.map((worker) => {
    const filters = { ...ofTeam(own.team), ...ofWorker(worker.socialWorker) };
    const { counts, earlier } = worker;
    return { name: workerName(worker), to: listAt("in_care", filters), filters, counts, earlier };
  });
}
