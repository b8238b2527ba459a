import type { ReactNode } from "react";
import { Link } from "react-router";
import { useOverview, useRead } from "../../api/read";
import { Table } from "../../components/Table";
import { day, prose } from "../../format";
import { documentName, readFiling, whoseFile } from "./documents";

/** The minutes and decisions of a child that are filed in the case system. */
export function OnFile(): ReactNode {
  const { id: caseId, asOf, bookings, decisions, tasks } = useOverview();
  const isHeard = !!decisions?.length || bookings?.some(({ heldOn }) => heldOn && heldOn <= asOf);
  const filed = useRead("filed", async () => (tasks && isHeard ? readFiling({ caseId, status: ["completed"] }) : []));
  if (filed.length === 0) return null;
  return (
    <section>
      <h2>Filed in the case system</h2>
      <Table
        rows={filed.toSorted((one, other) => one.id.localeCompare(other.id))}
        empty=""
        columns={{
          Document: ({ id, title, filing }) => (
            <>
              <Link to={`/follow-ups/${id}`}>{documentName(filing)}</Link>
              <span className="quiet">{prose(title)}</span>
            </>
          ),
          "Whose file": ({ filing }) => whoseFile(filing),
          "Filed on": ({ followUp }) => <span className="one-line">{day(followUp.completedOn)}</span>,
          Reference: ({ filing }) => filing.reference ?? "None given",
        }}
      />
    </section>
  );
}
