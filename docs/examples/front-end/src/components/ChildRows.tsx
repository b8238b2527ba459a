import type { ReactElement, ReactNode } from "react";
import { label } from "../api/council";
import type { Pages } from "../api/read";
import type { Api } from "../api/types";
import { ageOf, count, day, joined, nameOf } from "../format";
import { paths } from "../paths";
import { Folded } from "./Folded";
import { Link } from "./links";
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
    row.planLabel && `Plan: ${row.planLabel}`,
    row.waitingFor && `Waiting ${row.waitingFor}`,
  ];
  return (
    <>
      <Link to={paths.child(row.caseId)}>{nameOf(row)}</Link>{" "}
      {row.isNew && <strong className="govuk-tag">Newly overdue</strong>}
      <span className="quiet typed">{joined(about, "\n")}</span>
      {row.siblings?.map((sibling) => (
        <span className="quiet" key={sibling.caseId}>
          Sibling: <Link to={paths.child(sibling.caseId)}>{nameOf(sibling.child)}</Link>
        </span>
      ))}
    </>
  );
}

function reasons({ caseId, reason, furtherReasons, operations }: Row): ReactElement {
  const canAgree = operations.includes("createAction");
  return (
    <>
      <Reason caseId={caseId} reason={reason} canAgree={canAgree} />
      {furtherReasons.length > 0 && (
        <Folded title={`${count(furtherReasons.length, "more reason")}: ${titles(furtherReasons)}`} className="further">
          {furtherReasons.map((further, index) => (
            <Reason key={index} caseId={caseId} reason={further} canAgree={canAgree} isFurther />
          ))}
        </Folded>
      )}
    </>
  );
}

function titles(all: Api["OverdueReason"][]): string {
  return joined([...new Set(all.map(({ title }) => title))], "; ");
}

/** Lists the actions agreed for a row's child: what, who and by when. Recently dropped or completed actions come last. */
export function agreed(row: Row): ReactNode {
  return [...(row.agreed ? [row.agreed] : []), ...row.furtherAgreed, ...row.agreedAndDropped, ...row.agreedAndDone].map(
    ({ followUpId, text, who, dueOn, isLate, completedOn, note, putOffFrom, droppedOn, reason }) => (
      <p className="agreed" key={followUpId}>
        <WayLink way={{ to: paths.task(followUpId), name: text }} />
        <span className="quiet">{who}</span>
        {completedOn ? (
          <span className="quiet">
            <strong className="govuk-tag govuk-tag--green">Done</strong> {joined([day(completedOn), note], ": ")}
          </span>
        ) : droppedOn ? (
          <span className="quiet">
            <strong className="govuk-tag govuk-tag--red">Dropped</strong> {joined([day(droppedOn), reason], ": ")}
          </span>
        ) : (
          dueOn && (
            <span className={isLate ? "quiet late" : "quiet"}>
              {isLate ? "Late: due" : "By"} {day(dueOn)}
            </span>
          )
        )}
        {putOffFrom && !completedOn && !droppedOn && (
          <span className="quiet late">{joined([`Put off from ${day(putOffFrom)}`, reason], ": ")}</span>
        )}
      </p>
    ),
  );
}
