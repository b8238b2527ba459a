import type { ReactElement, ReactNode } from "react";
import { Link } from "react-router";
import { all, api, body } from "../../api/client";
import { can, label, me } from "../../api/council";
import { usePages, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { ChildRows } from "../../components/ChildRows";
import { Page } from "../../components/Page";
import { SittingRows } from "../../components/SittingRows";
import { Table } from "../../components/Table";
import { TaskRows, useTasks } from "../../components/TaskRows";
import { count, day, nameOf } from "../../format";

/** A user who can see many children gets only those on their own caseload here. */
const seesMany = me.permissions.some(
  ({ permission, cases }) => permission === "exceptions.read" && !cases.includes("own"),
);
const socialWorker = seesMany ? [me.subject] : undefined;

export function MyWork(): ReactElement {
  return (
    <Page title="My work">
      {me.warnings.map(({ code, message, nextStep }) => (
        <p className="govuk-inset-text" key={code}>
          {message} {nextStep}
        </p>
      ))}
      {can("panel.read") ? (
        <Work />
      ) : (
        <p>These pages have no work for your role. If you need to see children or panels, ask your IT service.</p>
      )}
    </Page>
  );
}

/** The most urgent work is at the top. */
function Work(): ReactElement {
  const hasLateTask = useTasks({ mine: true }).items.some(({ followUp }) => followUp.status === "overdue");
  const [held, coming] = useRead("sittings", () =>
    Promise.all([
      body(api.GET("/sittings", { params: { query: { status: ["held"], sort: "-heldOn", limit: 2 } } })),
      body(api.GET("/sittings", { params: { query: { status: ["scheduled"], limit: 3 } } })),
    ]),
  );
  const overdue = can("exceptions.read") && <Overdue />;
  return (
    <>
      {can("panel.record") && held.items.map((sitting) => <Undecided key={sitting.id} sitting={sitting} />)}
      {!hasLateTask && overdue}
      <h2>My tasks</h2>
      <TaskRows filter={{ mine: true }} empty="You have no tasks." />
      <p>
        <Link to="/all-tasks">See my colleagues' tasks too</Link>
      </p>
      {hasLateTask && overdue}
      {can("exceptions.read") && (
        <>
          <Children list="due_soon" title="My children with a step due soon" />
          <Children list="missing_data" title="My children whose records have a gap" />
        </>
      )}
      <h2>Last and next sittings</h2>
      <SittingRows rows={[...held.items.toReversed(), ...coming.items]} empty="No sitting is scheduled." />
    </>
  );
}

function Undecided({ sitting: { id: sittingId, heldOn } }: { sitting: Api["SittingView"] }): ReactNode {
  const bookings = useRead(sittingId, () =>
    all((page) => api.GET("/bookings", { params: { query: { ...page, sittingId, status: ["listed"] } } })),
  );
  if (bookings.length === 0) return null;
  return (
    <>
      <h2>
        No decision yet: <Link to={`/sittings/${sittingId}`}>sitting of {day(heldOn)}</Link>
      </h2>
      <Table
        rows={bookings}
        empty=""
        columns={{
          Child: ({ id, child }) => <Link to={`/bookings/${id}`}>{nameOf(child)}</Link>,
          Request: ({ requestType }) => label("request_types", requestType),
        }}
      />
    </>
  );
}

function Overdue(): ReactNode {
  const rows = useRead("overdue", () =>
    all((page) => api.GET("/overdue-children", { params: { query: { ...page, socialWorker } } })),
  );
  const mine = rows.filter(({ reason, furtherReasons }) =>
    [reason, ...furtherReasons].some(({ responsibleRole }) => me.roles.includes(responsibleRole)),
  );
  const others = rows.filter((row) => !mine.includes(row));
  if (rows.length === 0 && seesMany) return null;
  return (
    <>
      <h2>My children who are overdue</h2>
      <ChildRows rows={mine} empty={rows.length === 0 ? "None of your children is overdue." : "No step is yours."} />
      {others.length > 0 && (
        <details className="govuk-details">
          <summary className="govuk-details__summary">
            <span className="govuk-details__summary-text">
              {count(others.length, "overdue child", "overdue children")} whose next step is a colleague's
            </span>
          </summary>
          <ChildRows rows={others} empty="" />
        </details>
      )}
    </>
  );
}

function Children({ list, title }: { list: Api["ListKind"]; title: string }): ReactNode {
  const rows = usePages(list, (cursor) =>
    api.GET("/overdue-children", { params: { query: { list, socialWorker, cursor, limit: 5 } } }),
  );
  if (rows.items.length === 0) return null;
  return (
    <>
      <h2>{title}</h2>
      <ChildRows rows={rows} empty="" />
    </>
  );
}
