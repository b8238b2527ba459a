import type { ReactElement } from "react";
import { Link } from "react-router";
import { api, body } from "../../api/client";
import { can, me, panelName } from "../../api/council";
import { usePages, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { ChildRows } from "../../components/ChildRows";
import { DataDay } from "../../components/DataDay";
import { Folded } from "../../components/Folded";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { SittingRows } from "../../components/SittingRows";
import { More } from "../../components/Table";
import { TaskRows, useTasks } from "../../components/TaskRows";
import { count, daysBefore } from "../../format";
import { listAt } from "../week/filters";

/** The sections of my children's steps, in the order of the list `to_do`. */
const SECTIONS: [list: Api["ListKind"], title: string][] = [
  ["overdue", "Overdue"],
  ["due_soon", "Due soon"],
  ["waiting_longest", "Waiting too long"],
  ["questions", "Questions about the records"],
  ["missing_data", "Missing data"],
];

const hasChildren = me.roles.some((role) =>
  ["social_worker", "team_manager", "independent_reviewing_officer"].includes(role),
);

export function MyWork(): ReactElement {
  return (
    <Page title="My work">
      {me.warnings.map(({ code, message, nextStep }) => (
        <p className="govuk-inset-text" key={code}>
          {message} {nextStep}
        </p>
      ))}
      {can("panel.read") ? (
        <List name="My work">{can("exceptions.read") ? <WithChildren /> : <WithoutChildren />}</List>
      ) : (
        <p>These pages have no work for your role. If you need to see children or panels, ask your IT service.</p>
      )}
    </Page>
  );
}

/** The most urgent work is at the top. */
function WithChildren(): ReactElement {
  const tasks = useTasks({ mine: true });
  const hasLateTask = tasks.items.some(({ followUp }) => followUp.status === "overdue");
  const rows = usePages("to do", (cursor) =>
    api.GET("/overdue-children", { params: { query: { list: "to_do", cursor, limit: 100 } } }),
  );
  const heldFrom = daysBefore(rows.first.summary.asOf, 7);
  const sittings = useRead("sittings", () =>
    body(api.GET("/sittings", { params: { query: { status: ["held", "scheduled"], heldFrom, limit: 8 } } })),
  );
  const today = sittings.items.filter(({ heldOn }) => heldOn === rows.first.summary.asOf && can("panel.record"));
  const { requestsWithNews } = rows.first.summary;
  const others = rows.items.filter(({ isMyStep }) => !isMyStep);

  const sections = SECTIONS.flatMap(([list, title]) => {
    const own = rows.items.filter(({ isMyStep, reason }) => isMyStep && reason.list === list);
    return own.length > 0 ? [{ list, title, own }] : [];
  });
  const shown = sections.map(({ list, title, own }) => (
    <section key={list} id={list} tabIndex={-1}>
      <h2>{title}: my next steps</h2>
      <ChildRows rows={own} empty="" />
    </section>
  ));
  const beforeTasks = !hasLateTask && sections[0]?.list === "overdue" ? 1 : 0;
  return (
    <>
      <DataDay {...rows.first.summary} />
      {today.map(({ id, panel }) => (
        <p className="govuk-inset-text" key={id}>
          <Link to={`/sittings/${id}`}>Today's sitting: {panelName(panel)}</Link>
        </p>
      ))}
      {!!requestsWithNews && (
        <p className="govuk-inset-text">
          <Link to="/asked">
            {requestsWithNews} of your requests {requestsWithNews === 1 ? "has" : "have"} news from the last two weeks
          </Link>
        </p>
      )}
      {sections.length > 0 && (
        <p className="inline">
          <button className="link" onClick={() => goTo("tasks")}>
            My tasks ({tasks.items.length}
            {tasks.more && " and more"})
          </button>
          {sections.map(({ list, title, own }, index) => (
            <button className="link" key={list} onClick={() => goTo(list)}>
              {title} ({own.length}
              {rows.more && index === sections.length - 1 && others.length === 0 && " and more"})
            </button>
          ))}
        </p>
      )}
      {shown.slice(0, beforeTasks)}
      <Tasks />
      {shown.slice(beforeTasks)}
      {others.length > 0 && (
        <Folded
          title={`${count(others.length, "overdue child", "overdue children")} of mine whose next step is a colleague's or the panel's`}
        >
          <ChildRows rows={others} empty="" />
        </Folded>
      )}
      <More pages={rows} />
      {hasChildren && (
        <p>
          <Link to={listAt("in_care", { mine: true })}>See all my children</Link>
        </p>
      )}
      <Sittings rows={sittings.items} />
    </>
  );
}

/** A link to a part of the page would read the screen again. */
function goTo(id: string): void {
  document.getElementById(id)?.focus({ preventScroll: true });
  document.getElementById(id)?.scrollIntoView();
}

function WithoutChildren(): ReactElement {
  const [held, coming] = useRead("sittings", () =>
    Promise.all([
      body(api.GET("/sittings", { params: { query: { status: ["held"], sort: "-heldOn", limit: 2 } } })),
      body(api.GET("/sittings", { params: { query: { status: ["scheduled"], limit: 3 } } })),
    ]),
  );
  return (
    <>
      <Tasks />
      <Sittings rows={[...held.items.toReversed(), ...coming.items]} />
    </>
  );
}

function Tasks(): ReactElement {
  return (
    <section id="tasks" tabIndex={-1}>
      <h2>My tasks</h2>
      <TaskRows filter={{ mine: true }} empty="You have no tasks." />
      <p className="inline">
        <Link to="/all-tasks">See my colleagues' tasks too</Link>
        <Link to="/asked">See what I asked for, and the answers</Link>
      </p>
    </section>
  );
}

function Sittings({ rows }: { rows: Api["SittingView"][] }): ReactElement {
  return (
    <section>
      <h2>Last and next sittings</h2>
      <SittingRows rows={rows} empty="No sitting is scheduled." />
    </section>
  );
}
