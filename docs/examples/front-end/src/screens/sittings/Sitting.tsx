import { type ReactElement, type ReactNode, Suspense } from "react";
import { api, body } from "../../api/client";
import { label, panelName, me } from "../../api/council";
import { readDecisions, useId, useRead, useSitting } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Carers } from "../../components/Carers";
import { Download } from "../../components/Download";
import { Failure } from "../../components/Failure";
import { Findings } from "../../components/Findings";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Standing } from "../../components/Standing";
import { Summary } from "../../components/Summary";
import { Table } from "../../components/Table";
import { Tag } from "../../components/Tag";
import { TaskRows } from "../../components/TaskRows";
import { WayLink } from "../../components/WayLink";
import { count, day, joined, listOf, nameOf } from "../../format";
import { paths } from "../../paths";
import { NotInPack, notInPack, outstanding, papersDue } from "../bookings/Papers";
import { takesCarers } from "../bookings/carers";
import { Summaries } from "../children/Decisions";
import { FilingLink } from "../filing/documents";
import { OwnApologies } from "./OwnApologies";
import { Waiting } from "./Waiting";

const QUORUM: Record<string, string> = {
  quorate: "The panel may decide.",
  not_quorate: "The panel may only put decisions off.",
  no_quorum_rule: "The policy sets no minimum number of members, so the panel may decide.",
};

export function useAgenda(sittingId: string): Api["Agenda"] {
  return useRead("agenda", () => body(api.GET("/sittings/{sittingId}/agenda", { params: { path: { sittingId } } })));
}

export function Sitting(): ReactElement {
  const id = useId();
  const detail = useSitting(id);
  const { sitting } = detail;
  const isCancelled = sitting.status === "cancelled";
  const { entries } = useAgenda(id);
  const first = entries.find(
    ({ standing, operations }) => operations.includes("adjournBooking") && standing !== "awaiting_decision",
  );
  return (
    <Page
      title="Sitting"
      heading={`Sitting of ${day(sitting.heldOn)}`}
      caption={panelName(sitting.panel)}
      back={[paths.sittings(), "Sittings"]}
    >
      <div className="with-side">
        <Summary
          rows={[
            ["Status", <Tag key="status" status={sitting.status} />],
            ["Time", joined([sitting.startTime, sitting.endTime], " to ")],
            ["Place", sitting.location],
            ["Papers due", joined([papersDue(sitting.dates), ...keptDeadlines(sitting, entries)], "\n")],
            ["Note", sitting.reason],
            [
              "To read",
              !isCancelled && (
                <span className="inline" key="files">
                  <Download path={`/sittings/${id}/agenda/page`} name="agenda">
                    Agenda (PDF)
                  </Download>
                  <Download path={`/sittings/${id}/pack`} name="pack">
                    Pack (PDF)
                  </Download>
                  <Download path={`/sittings/${id}/pack`} name="papers" mediaType="application/zip">
                    Original papers (ZIP)
                  </Download>
                </span>
              ),
            ],
          ]}
        />
        <ul className="govuk-list side">
          {first && (
            <li>
              <Button to={paths.agendaItem(first.bookingId)} isMain>
                {first === entries[0] ? "Start with the first item" : "Go to the next open item"}
              </Button>
            </li>
          )}
          {sitting.operations.includes("recordAttendance") && (
            <li>
              {lacksMembers(detail) ? (
                <Button to={paths.attendance(id)} isMain={!first}>
                  Record attendance
                </Button>
              ) : (
                <Link to={paths.attendance(id)}>Change the attendance</Link>
              )}
            </li>
          )}
          <li>
            {sitting.operations.includes("draftMinutes") ? (
              <Button to={paths.minutes(id)}>Minutes</Button>
            ) : (
              <Link to={paths.minutes(id)}>Minutes</Link>
            )}
          </li>
          <FilingLink sittingId={id} />
          {sitting.operations.includes("createBooking") && (
            <li>
              <Link to={paths.bookSeveral(id)}>Book several children</Link>
            </li>
          )}
          {entries.some(takesCarers) && (
            <li>
              <Link to={paths.checkCarers(id)}>Check the carers</Link>
            </li>
          )}
          {sitting.operations.includes("createBooking") &&
            entries.some(({ operations }) => operations.includes("moveBooking")) && (
              <li>
                <Link to={paths.agendaTimes(id)}>Set the order and the times</Link>
              </li>
            )}
          {sitting.operations.includes("updateSitting") && (
            <li>
              <Link to={paths.changeSitting(id)}>Move or cancel the sitting</Link>
            </li>
          )}
          {sitting.operations.includes("reinstateSitting") && (
            <li>
              <Link to={paths.reinstateSitting(id)}>Reinstate the sitting</Link>
            </li>
          )}
        </ul>
      </div>
      {isCancelled ? (
        <Waiting sittingId={id} />
      ) : (
        <>
          <Agenda sittingId={id} />
          <Attendance detail={detail} />
          <OwnApologies detail={detail} />
        </>
      )}
      <h2>Letters and other open tasks</h2>
      <TaskRows filter={{ sittingId: id }} empty="The sitting has no open tasks." />
    </Page>
  );
}

/** Names the children who keep a later deadline for papers, because the sitting or their booking was brought forward. */
function keptDeadlines({ dates }: Api["SittingView"], entries: Api["AgendaEntry"][]): string[] {
  const own = dates.find(({ name }) => name.startsWith("paperworkDue"))?.on;
  const later = entries.filter(({ papersDueOn }) => own && papersDueOn && papersDueOn > own);
  return [...Map.groupBy(later, ({ papersDueOn }) => papersDueOn)].map(
    ([on, children]) => `${day(on)} for ${listOf(children.map(nameOf))}, who had been given a later day`,
  );
}

/** Whether attendance is still to be recorded. Before that, the list can have entries from members' agreed apologies. */
function lacksMembers({ sitting, attendance }: Api["SittingDetail"]): boolean {
  const isAgreed = ({ capacity, absent }: Api["AttendanceView"]): boolean =>
    sitting.status === "scheduled" && (capacity === "substitute" || absent === true);
  return attendance.every(isAgreed);
}

const seesAll = me.permissions.some(({ permission, cases }) => permission === "panel.read" && cases.includes("all"));

function Agenda({ sittingId }: { sittingId: string }): ReactElement {
  const { entries, removed, complete } = useAgenda(sittingId);
  const decisions = useRead("decisions", () => readDecisions({ sittingId }));
  return (
    <section>
      <h2>Agenda</h2>
      {!(seesAll && complete) && entries.length > 0 && <p>You see only the children that you have access to.</p>}
      <Table
        rows={entries}
        empty={
          seesAll && complete
            ? "No child is booked. To book one, open the child's page."
            : "No child that you can see is on this agenda."
        }
        columns={{
          Child: (entry) => (
            <Link to={paths.booking(entry.bookingId)}>
              {entry.number}. {nameOf(entry)}
            </Link>
          ),
          Request: (entry) => <Request entry={entry} />,
          Papers: ({ bookingId, outcome, papers, socialWorkerName }) =>
            outcome ? (
              count(new Set(papers).size, "paper")
            ) : (
              <Failure>
                <Suspense fallback={<span aria-busy>…</span>}>
                  <MissingPapers bookingId={bookingId} worker={socialWorkerName} />
                </Suspense>
              </Failure>
            ),
          Decision: (entry) => decision(entry, decisions),
        }}
      />
      {removed.map(({ id, child, status }) => (
        <p key={id}>
          Not on the agenda: <Link to={paths.booking(id)}>{nameOf(child)}</Link> <Tag status={status} />
        </p>
      ))}
    </section>
  );
}

function Request({ entry }: { entry: Api["AgendaEntry"] }): ReactElement {
  const { requestType, slotStartTime, carers, carersLeftOn, urgentDecision: urgent } = entry;
  return (
    <>
      {joined([slotStartTime, label("request_types", requestType)])}
      <Carers names={carers} />
      {carers.length === 0 && takesCarers(entry) && <span className="quiet">No carers are named yet</span>}
      {carersLeftOn && <span className="quiet late">Check this booking: the child moved on {day(carersLeftOn)}</span>}
      {urgent && (
        <span className="quiet">
          <strong>Urgent decision, to ratify.</strong> {urgent.summary}{" "}
          {urgent.reason && `Why it could not wait: ${urgent.reason}`}
        </span>
      )}
    </>
  );
}

function MissingPapers({ bookingId, worker }: { bookingId: string; worker: string | null }): ReactNode {
  const { checklist, papers } = useRead(bookingId, () =>
    body(api.GET("/bookings/{bookingId}", { params: { path: { bookingId } } })),
  );
  const missing = outstanding(checklist);
  if (missing.length + notInPack(papers).length === 0) return "Complete";
  return (
    <>
      {missing.map(([cause, names]) => (
        <div key={cause}>
          <span className="late">{cause}</span> <span className="quiet">{names}</span>
        </div>
      ))}
      {missing.length > 0 && worker && <span className="quiet">Social worker: {worker}</span>}
      <NotInPack bookingId={bookingId} papers={papers} />
    </>
  );
}

function decision(entry: Api["AgendaEntry"], ofSitting: Api["DecisionSummary"][]): ReactNode {
  const { bookingId, standing, operations } = entry;
  const decisions = ofSitting.filter((one) => one.bookingId === bookingId);
  const isHeard = decisions.length > 0 || operations.includes("adjournBooking");
  const to = paths.agendaItem(bookingId);
  return (
    <>
      <Summaries decisions={decisions} />
      <div>
        <Standing standing={standing} />
      </div>
      {isHeard ? <WayLink way={{ to, name: "Notes and decision" }} about={nameOf(entry)} /> : "None yet"}
    </>
  );
}

function Attendance({ detail }: { detail: Api["SittingDetail"] }): ReactElement {
  const { id, attendance, apologies, bookingQuorum } = detail;
  const quorum = lacksMembers(detail) ? [] : detail.quorum;
  const present = attendance.filter(({ absent }) => !absent);
  const { entries } = useAgenda(id);
  const lineOf = ({ name, role, capacity }: Api["AttendanceView"]): string =>
    joined([name, label("roles", role), capacity !== "member" && label("server", capacity)]);
  // A person who missed an item is on the list once for each booking that they attended.
  const people = present.flatMap((one, index) => {
    if (!one.bookingId) return [lineOf(one)];
    const own = present.filter((other) => other.bookingId && lineOf(other) === lineOf(one));
    const items = entries.filter(({ bookingId }) => own.some((other) => other.bookingId === bookingId));
    const numbers = [...new Set(items.map(({ number }) => number))];
    const when = numbers.length > 0 ? ` (${numbers.length > 1 ? "items" : "item"} ${numbers.join(", ")})` : "";
    return own[0] === present[index] ? [lineOf(one) + when] : [];
  });
  const lost = bookingQuorum.filter((one) => one.lost);
  const lacking = entries.filter(({ bookingId }) => lost.some((one) => one.bookingId === bookingId)).map(nameOf);
  return (
    <section>
      <h2>Attendance</h2>
      {present.length === 0 && <p>No attendance is recorded yet.</p>}
      {present.length > 0 && lacksMembers(detail) && <p>Only substitutes are on the list so far.</p>}
      <Summary
        rows={[
          ...quorum.map(({ session, state }): [string, ReactNode] => [
            joined(["Quorum", label("sessions", session)], ": "),
            lost.some((one) => one.quorum.session === session) ? (
              <span key={session} className="late">
                Not for every item
              </span>
            ) : (
              <span key={session}>
                <Tag status={state} /> {QUORUM[state]}
              </span>
            ),
          ]),
          [
            "Without a quorum",
            lost.length > 0 &&
              `${lacking.length === lost.length ? listOf(lacking) : count(lost.length, "child", "children")}, because a member is away or stands down. The panel may decide only for the others.`,
          ],
          [lacksMembers(detail) ? "Expected" : "Present", people.join("\n")],
          ["Apologies", apologies.map(({ name, role }) => joined([name, label("roles", role)])).join("\n")],
        ]}
      />
      <Findings findings={quorum.flatMap(({ findings }) => findings)} />
    </section>
  );
}
