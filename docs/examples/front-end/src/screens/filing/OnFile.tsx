import type { ReactNode } from "react";
import { useOverview, useRead } from "../../api/read";
import { Link } from "../../components/links";
import { Table } from "../../components/Table";
import { day, prose } from "../../format";
import { paths } from "../../paths";
import { documentName, isReplaced, readFiling, whoseFile } from "./documents";

/** The minutes and decisions of a child that are filed in the case system. */
export function OnFile(): ReactNode {
  const { id: caseId, asOf, bookings, decisions, tasks } = useOverview();
  const isHeard = !!decisions?.length || bookings?.some(({ heldOn }) => heldOn && heldOn <= asOf);
  const all = useRead("filed", async () =>
    tasks && isHeard ? readFiling({ caseId, status: ["open", "completed"] }) : [],
  );
  const filed = all.filter(({ followUp }) => followUp.completedOn);
  if (filed.length === 0) return null;
  return (
    <section>
      <h2>Filed in the case system</h2>
      <Table
        rows={filed.toSorted((one, other) => one.id.localeCompare(other.id))}
        empty=""
        columns={{
          Document: (task) => (
            <>
              <Link to={paths.task(task.id)}>{documentName(task)}</Link>
              <span className="quiet">{prose(task.title)}</span>
              {isReplaced(task, all) && <span className="late">It was corrected since.</span>}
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
