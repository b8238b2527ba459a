import type { ReactElement } from "react";
import { useSearchParams } from "react-router";
import { api, body } from "../../api/client";
import { useRead } from "../../api/read";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { Table } from "../../components/Table";
import { WayLink } from "../../components/WayLink";
import { count, day, nameOf } from "../../format";
import { paths } from "../../paths";
import { useReports } from "./Reports";

const TITLE = "Reasons for no permanence decision";

/** Lists the children who have no permanence decision today, so that staff can give the reasons that a report asks for. */
export function UndecidedReasons(): ReactElement {
  const team = useSearchParams()[0].get("team") ?? undefined;
  const report = useReports().find(({ reasonFact }) => reasonFact);
  return (
    <Page title={TITLE} caption={team && `Team ${team}`} back={[paths.reports({ team }), "Reports"]}>
      {report?.reasonFact ? (
        <Children report={report.code} fact={report.reasonFact} team={team} />
      ) : (
        <p>No report of your policy asks for such reasons.</p>
      )}
    </Page>
  );
}

function Children({ report, fact, team }: { report: string; fact: string; team?: string }): ReactElement {
  const { groups, remarks, toOn } = useRead("report", () =>
    body(api.GET("/reports/{report}", { params: { path: { report }, query: { team, children: true } } })),
  );
  const all = groups.flatMap(({ figures }) => figures.flatMap(({ children }) => children ?? []));
  const rows = [...new Map(all.map((one) => [one.caseId, one])).values()];
  const without = rows.filter(({ reason }) => !reason).length;
  return (
    <List name={TITLE}>
      <p>
        {count(rows.length, "child", "children")} whose cases you can read had no decision on {day(toOn)}. Without a
        reason: {without}.
      </p>
      {remarks.map((remark) => (
        <p className="narrow" key={remark}>
          {remark}
        </p>
      ))}
      <Table
        rows={rows}
        empty=""
        idOf={({ caseId }) => caseId}
        columns={{
          Child: ({ caseId, child }) => (
            <>
              <Link to={paths.child(caseId)}>{nameOf(child)}</Link>
              <span className="quiet">{child.reference}</span>
            </>
          ),
          Reason: ({ reason }) => (reason ? <span className="typed">{reason}</span> : "No reason is recorded"),
          Action: ({ caseId, child, reason }) => (
            <WayLink
              way={{
                to: paths.enterFact(caseId),
                name: reason ? "Change the reason" : "Give the reason",
                choice: fact,
              }}
              about={nameOf(child)}
            />
          ),
        }}
      />
    </List>
  );
}
