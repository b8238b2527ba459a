import type { ReactElement } from "react";
import { Link } from "react-router";
import { label } from "../api/council";
import type { Pages } from "../api/read";
import type { Api } from "../api/types";
import { count, joined, nameOf } from "../format";
import { Reason } from "./Reason";
import { Table } from "./Table";

type Row = Api["OverdueChild"];

/** Rows of the weekly list. */
export function ChildRows({ rows, empty }: { rows: Row[] | Pages<Row>; empty: string }): ReactElement {
  return <Table rows={rows} empty={empty} isWordy columns={{ Child: child, "Reason and next step": reasons }} />;
}

function child(row: Row): ReactElement {
  return (
    <>
      <Link to={`/children/${row.caseId}`}>{nameOf(row)}</Link>
      <span className="quiet">{joined([row.reference, row.age !== null && `age ${row.age}`])}</span>
      <span className="quiet">{label("stages", row.stage)}</span>
      <span className="quiet">{row.socialWorkerName ?? row.socialWorker}</span>
    </>
  );
}

function reasons({ caseId, reason, furtherReasons }: Row): ReactElement {
  return (
    <>
      <Reason caseId={caseId} reason={reason} step={reason.step} />
      {furtherReasons.length > 0 && (
        <details className="govuk-details further">
          <summary className="govuk-details__summary">
            <span className="govuk-details__summary-text">{count(furtherReasons.length, "more reason")}</span>
          </summary>
          <div className="govuk-details__text">
            {furtherReasons.map((further, index) => (
              <Reason key={index} caseId={caseId} reason={further} step={further.step} />
            ))}
          </div>
        </details>
      )}
    </>
  );
}
