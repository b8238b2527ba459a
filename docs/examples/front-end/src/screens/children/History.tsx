import type { ReactElement, ReactNode } from "react";
import { all, api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useId, useOverview, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Carers } from "../../components/Carers";
import { Link } from "../../components/links";
import { Standing } from "../../components/Standing";
import { Table } from "../../components/Table";
import { day, joined, prose } from "../../format";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";
import { useDecisions } from "./Decisions";
import { RECORDED_KINDS } from "./events";
import { ChangedBy, type FactChange, FactValue, useFactChanges, useFactTitle } from "./factChanges";
import { kindOfMove, reasonOfMove, routeOfMove } from "./moves";

type Entry = Api["TimelineEntryView"] & { fact?: FactChange };

/** The base of the rows that this screen adds to the server's timeline. */
const BLANK: Entry = {
  kind: "care_event",
  code: "",
  dayOn: "",
  untilOn: null,
  subjectId: "",
  status: null,
  standing: null,
  summary: null,
  carers: [],
};

const TASK_STATUSES = ["open", "completed", "cancelled"] as const;

export function History(): ReactElement {
  const path = { caseId: useId() };
  // The timeline has only codes. The details are in the events and the tasks.
  const [entries, events, tasks] = useRead("timeline", () =>
    Promise.all([
      all((query) => api.GET("/cases/{caseId}/timeline", { params: { path, query } })),
      all((query) => api.GET("/cases/{caseId}/care-events", { params: { path, query } })),
      can("panel.read")
        ? all((page) => api.GET("/tasks", { params: { query: { ...page, ...path, status: [...TASK_STATUSES] } } }))
        : [],
    ]),
  );

  const earlier = useRead("earlier", () =>
    Promise.all(
      entries
        .filter(({ kind }) => kind === "earlier_decision")
        .map(({ subjectId }) =>
          body(api.GET("/decisions/{decisionId}", { params: { path: { decisionId: subjectId } } })),
        ),
    ),
  );

  const decisions = useDecisions();
  const { moves, keptHere } = useOverview().timeline;
  const isEpisode = ({ code, subjectId }: Entry): boolean =>
    code === "episode" && events.find(({ id }) => id === subjectId)?.counts !== false;
  const isUncounted = (subjectId: string): boolean =>
    events.some(({ id, kind, counts }) => id === subjectId && kind === "permanence_plan" && counts === false);
  const moveOf = (entry: Entry): Api["CareMove"] | undefined =>
    moves.find(({ movedOn }) => isEpisode(entry) && entry.dayOn === movedOn);
  // Add the moves that have no episode in the timeline, as when they come from an Annex A list.
  const listed = moves
    .filter((move) => !entries.some((entry) => moveOf(entry) === move))
    .map(({ movedOn }): Entry => ({ ...BLANK, code: "episode", dayOn: movedOn }));
  const facts = useFactChanges().map((fact): Entry => ({ ...BLANK, dayOn: fact.change.occurredAt, fact }));
  const rows: Entry[] = [...entries, ...listed, ...facts]
    .toSorted((one, other) => one.dayOn.localeCompare(other.dayOn))
    .toReversed();

  function describe({ kind, code, summary, subjectId }: Entry): string {
    if (kind === "import") return "Records imported";
    if (kind === "booking") return `Booked for a panel: ${label("request_types", code)}`;
    if (summary) return kind === "earlier_decision" ? `Earlier version. ${summary}` : summary;
    if (kind === "follow_up")
      return `Task: ${prose(tasks.find(({ id }) => id === subjectId)?.title ?? label("actions", code))}`;
    const { legalStatus, placement, option } = events.find(({ id }) => id === subjectId)?.details ?? {};
    if (code !== "episode") return joined([label("server", code), label("options", option)], ": ");
    return joined(
      ["In care", label("ssda903_legal_status", legalStatus), label("ssda903_placement", placement)],
      " · ",
    );
  }

  function note({ kind, subjectId, carers, fact }: Entry): ReactNode {
    if (fact)
      return (
        <>
          <div>
            <ChangedBy change={fact.change} />
          </div>
          <span className="typed">{fact.change.why}</span>
        </>
      );
    const isIt = ({ id }: { id: string }): boolean => id === subjectId;
    if (kind === "booking") return <Carers names={carers} />;
    if (kind === "decision") return <Reasons decision={decisions.find(isIt)} />;
    if (kind === "earlier_decision") return <Reasons decision={earlier.find(isIt)} />;
    if (kind === "follow_up") return noteOfTask(tasks.find(isIt)?.followUp);
    return events.find(isIt)?.details.note;
  }

  return (
    <ChildPage title="History">
      {can("cases.write") && <p>To correct a record, such as the date of a review, open it.</p>}
      {can("cases.write") && moves.length > 0 && (
        <p>
          {keptHere ? (
            <Link to={paths.recordMove(path.caseId)}>Correct the last move</Link>
          ) : (
            "Correct a move in your case system."
          )}
        </p>
      )}
      {!can("cases.write") && RECORDED_KINDS.length > 0 && (
        <p>To correct a review, ask the child's social worker or manager.</p>
      )}
      <Table
        rows={rows}
        empty="Nothing is recorded yet."
        columns={{
          Date: ({ kind, dayOn, untilOn }) =>
            joined([day(dayOn), untilOn !== dayOn && kind !== "follow_up" && day(untilOn)], " to "),
          What: (entry) =>
            entry.fact ? (
              <Fact fact={entry.fact} />
            ) : moveOf(entry) ? (
              <Move
                move={moveOf(entry)}
                legalStatus={events.find(({ id }) => id === entry.subjectId)?.details.legalStatus}
              />
            ) : entry.kind === "care_event" && can("cases.write") && RECORDED_KINDS.includes(entry.code) ? (
              <Link to={paths.correctEvent(path.caseId, entry.subjectId)}>{describe(entry)}</Link>
            ) : tasks.some(({ id }) => id === entry.subjectId) ? (
              <Link to={paths.task(entry.subjectId)}>{describe(entry)}</Link>
            ) : (
              describe(entry)
            ),
          Note: note,
          // A decision's `status` is its type, which the summary already shows.
          Status: ({ kind, status, standing, subjectId }) =>
            kind === "follow_up" && status === "cancelled" ? (
              tasks.find(({ id }) => id === subjectId)?.followUp.details.cancelledBy ? (
                "Dropped"
              ) : (
                "No longer needed"
              )
            ) : isUncounted(subjectId) ? (
              <span className="late">Does not count</span>
            ) : (
              <Standing standing={standing} status={kind === "decision" ? null : status} />
            ),
        }}
      />
    </ChildPage>
  );
}

function noteOfTask(task: Api["FollowUpView"] | undefined): string {
  const { cancelledBy, cancelledBecause, reopenedBecause } = (task?.details ?? {}) as Record<
    string,
    string | undefined
  >;
  return joined(
    [reopenedBecause && `Reopened: ${reopenedBecause}`, cancelledBy && `Dropped: ${cancelledBecause}`],
    " · ",
  );
}

type Decision = Pick<Api["DecisionView"], "rationale" | "carers"> & Partial<Pick<Api["DecisionView"], "withdrawal">>;

function Reasons({ decision }: { decision?: Decision }): ReactNode {
  if (!decision) return null;
  const { rationale, carers, withdrawal } = decision;
  return (
    <>
      {rationale && <div className="typed">Reasons: {rationale}</div>}
      <Carers names={carers} />
      {withdrawal && (
        <div className="typed">
          Why it was {withdrawal.correctedBy ? "corrected" : "withdrawn"}: {withdrawal.reason}
        </div>
      )}
    </>
  );
}

function Move({ move, legalStatus }: { move?: Api["CareMove"]; legalStatus?: string | null }): ReactNode {
  if (!move) return null;
  return (
    <>
      <strong>{kindOfMove(move)}</strong> · {reasonOfMove(move)}
      <span className="quiet">{joined([routeOfMove(move), label("ssda903_legal_status", legalStatus)], " · ")}</span>
    </>
  );
}

function Fact({ fact: { name, value, isTakenBack } }: { fact: FactChange }): ReactElement {
  const title = useFactTitle();
  return (
    <>
      {isTakenBack ? "Fact taken back" : "Fact entered"}: {title(name)} · <FactValue name={name} value={value} />
    </>
  );
}
