import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { can, me, panelName } from "../../api/council";
import { usePages, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { ChildRows } from "../../components/ChildRows";
import { DataDay } from "../../components/DataDay";
import { Folded } from "../../components/Folded";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { SittingRows } from "../../components/SittingRows";
import { More } from "../../components/Table";
import { TaskRows, useTasks } from "../../components/TaskRows";
import { count, day, daysBefore, nameOf } from "../../format";
import { paths } from "../../paths";
import { listAt } from "../week/filters";
import { answerToApologies, AGREE_APOLOGIES } from "./apologies";
import { ComingBookings, isCalledOff, useComingBookings } from "./ComingBookings";

/** The sections into which the user's children are sorted, in the order of the API's list `to_do`. */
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

/** A user who is only a social worker attends a sitting only for their own child. */
const isOnlyWorker = me.roles.every((role) => role === "social_worker");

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
      ) : can("reports.read") ? (
        <p>
          Your role has no tasks. You can read <Link to={paths.reports()}>the reports</Link> and{" "}
          <Link to={paths.trend()}>the trend</Link>.
        </p>
      ) : (
        <p>These pages have no work for your role. If you need to see children or panels, ask your IT service.</p>
      )}
    </Page>
  );
}

/** "My work" for a user who has children of their own. The most urgent work is at the top. */
function WithChildren(): ReactElement {
  const tasks = useTasks({ mine: true });
  const hasLateTask = tasks.items.some(({ followUp }) => followUp.status === "overdue");
  const rows = usePages("to do", (cursor) =>
    api.GET("/overdue-children", { params: { query: { list: "to_do", cursor, limit: 100 } } }),
  );
  const { asOf, requestsWithNews, tasksDropped } = rows.first.summary;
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
      {isOnlyWorker ? <CalledOff /> : <TodaysSittings today={asOf} />}
      {!!tasksDropped && (
        <p className="govuk-inset-text">
          <Link to={paths.allTasks({ show: "dropped" })}>
            Colleagues have dropped {count(tasksDropped, "task")} about your children in the last two weeks
          </Link>
        </p>
      )}
      {!!requestsWithNews && (
        <p className="govuk-inset-text">
          <Link to={paths.askedFor()}>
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
      {isOnlyWorker ? <OwnBookings /> : <NearSittings today={asOf} />}
    </>
  );
}

function useNearSittings(today: string): Api["SittingView"][] {
  const heldFrom = daysBefore(today, 7);
  return useRead("sittings", () =>
    body(api.GET("/sittings", { params: { query: { status: ["held", "scheduled"], heldFrom, limit: 8 } } })),
  ).items;
}

function TodaysSittings({ today }: { today: string }): ReactElement[] {
  return useNearSittings(today)
    .filter(({ heldOn }) => heldOn === today && can("panel.record"))
    .map(({ id, panel }) => (
      <p className="govuk-inset-text" key={id}>
        <Link to={paths.sitting(id)}>Today's sitting: {panelName(panel)}</Link>
      </p>
    ));
}

function NearSittings({ today }: { today: string }): ReactElement {
  return <Sittings rows={useNearSittings(today)} />;
}

function CalledOff(): ReactElement[] {
  return useComingBookings()
    .filter(isCalledOff)
    .map(({ id, child, heldOn }) => (
      <p className="govuk-inset-text" key={id}>
        <Link to={paths.booking(id)}>
          The sitting of {day(heldOn)} is cancelled, and {nameOf(child)} needs another
        </Link>
      </p>
    ));
}

function OwnBookings(): ReactElement {
  return <ComingBookings rows={useComingBookings()} />;
}

/** Scrolls to a section. A link with a fragment would count as a new visit, and read the screen's data again. */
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
      <AnsweredApologies sittings={coming.items} />
      <Tasks />
      <Sittings rows={[...held.items.toReversed(), ...coming.items]} />
    </>
  );
}

/** The administrator's answers about sittings that are still to come. */
function AnsweredApologies({ sittings }: { sittings: Api["SittingView"][] }): ReactElement[] {
  const { items } = useTasks({ asked: true, code: [AGREE_APOLOGIES], status: ["completed", "cancelled"] });
  return items.flatMap(({ id, followUp }) => {
    const sitting = sittings.find((one) => one.id === followUp.sittingId);
    if (!sitting) return [];
    return (
      <p className="govuk-inset-text" key={id}>
        <Link to={paths.sitting(sitting.id)}>Your apologies for {day(sitting.heldOn)}</Link>
        <span className="quiet typed">{answerToApologies(followUp)}</span>
      </p>
    );
  });
}

function Tasks(): ReactElement {
  return (
    <section id="tasks" tabIndex={-1}>
      <h2>My tasks</h2>
      <TaskRows filter={{ mine: true }} empty="You have no tasks." />
      <p className="inline">
        <Link to={paths.allTasks()}>See my colleagues' tasks too</Link>
        <Link to={paths.askedFor()}>See what I asked for, and the answers</Link>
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
