import type { ReactElement, ReactNode } from "react";
import { Link } from "react-router";
import { label } from "../api/council";
import type { Pages } from "../api/read";
import type { Api } from "../api/types";
import { ageOf, count, day, joined, nameOf } from "../format";
import { Folded } from "./Folded";
import { Reason } from "./Reason";
import { Table } from "./Table";
import { WayLink } from "./WayLink";

type Row = Api["OverdueChild"];

/** Rows of the weekly list. */
export function ChildRows({ rows, empty }: { rows: Row[] | Pages<Row>; empty: string }): ReactElement {
  return (
    <Table
      rows={rows}
      empty={empty}
      isWordy
      idOf={({ caseId }) => caseId}
      columns={{ Child: child, "Reason and next step": reasons, Agreed: agreed }}
    />
  );
}

function child(row: Row): ReactElement {
  const about = [
    joined([row.reference, ageOf(row)]),
    joined([row.socialWorkerName ?? row.socialWorker ?? "No social worker", row.team]),
    label("stages", row.stage),
    row.plan && `Plan: ${label("options", row.plan)}`,
    row.waitingFor && `Waiting ${row.waitingFor}`,
  ];
  return (
    <>
      <Link to={`/children/${row.caseId}`}>{nameOf(row)}</Link>{" "}
      {row.isNew && <strong className="govuk-tag">Newly overdue</strong>}
      <span className="quiet typed">{joined(about, "\n")}</span>
    </>
  );
}

function reasons({ caseId, reason, furtherReasons, operations }: Row): ReactElement {
  return (
    <>
      <Reason caseId={caseId} reason={reason} canAgree={operations.includes("createAction")} />
      {furtherReasons.length > 0 && (
        <Folded title={`${count(furtherReasons.length, "more reason")}: ${titles(furtherReasons)}`} className="further">
          {furtherReasons.map((further, index) => (
            <Reason key={index} caseId={caseId} reason={further} />
          ))}
        </Folded>
      )}
    </>
  );
}

function titles(all: Api["OverdueReason"][]): string {
  return joined([...new Set(all.map(({ title }) => title))], "; ");
}

/** The open actions of a row: what, who and by when. */
export function agreed(row: Row): ReactNode {
  return [row.agreed, ...row.furtherAgreed].map(
    (action) =>
      action && (
        <p className="agreed" key={action.followUpId}>
          <WayLink way={{ to: `/follow-ups/${action.followUpId}`, name: action.text }} />
          <span className="quiet">{action.who}</span>
          {action.dueOn && (
            <span className={action.isLate ? "quiet late" : "quiet"}>
              {action.isLate ? "Late: due" : "By"} {day(action.dueOn)}
            </span>
          )}
        </p>
      ),
  );
}
