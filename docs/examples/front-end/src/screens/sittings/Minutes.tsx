import type { ReactElement, ReactNode } from "react";
import { Link } from "react-router";
import { api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useId, useMinutes, useRead, useSitting } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Download } from "../../components/Download";
import { Offered } from "../../components/Offered";
import { sentFactsRow } from "../../components/SentFacts";
import { Summary } from "../../components/Summary";
import { Tag } from "../../components/Tag";
import { WayLink } from "../../components/WayLink";
import { day, joined, listOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { object } from "../../forms/schema";
import { viewsOf } from "../bookings/Recorded";
import { Gaps } from "./Gaps";
import { SittingPage } from "./SittingPage";

export function Minutes(): ReactElement {
  const view = useMinutes();
  return <SittingPage title="Minutes">{view ? <Written view={view} /> : <Start />}</SittingPage>;
}

function Start(): ReactElement {
  const { id: sittingId, sitting, notOffered } = useSitting(useId());

  async function save(_: object, header: Guards): Promise<Saved> {
    await api.POST("/sittings/{sittingId}/minutes", { params: { path: { sittingId }, header }, body: {} });
    return { to: `/sittings/${sittingId}/minutes`, message: "The draft is ready. Add what was said about each child." };
  }

  if (!can("panel.record")) return <p>There are no minutes that you can read yet.</p>;
  return (
    <Offered by={{ ...sitting, notOffered }} operation="draftMinutes">
      <p>The draft will have the attendance and the decisions. You add only what was said.</p>
      <Form schema={object({})} button="Start the minutes" cancel={`/sittings/${sittingId}`} save={save} />
    </Offered>
  );
}

function Written({ view }: { view: Api["MinutesView"] }): ReactElement {
  const { id, sittingId, status, operations, approvedOn, sentTo } = view.minutes;
  const text = `/sittings/${sittingId}/minutes/text`;
  const hasRestrictedPart = view.entries.some(({ restricted, privileged }) => restricted || privileged);
  const roles = (codes: string[]): string => codes.map((code) => label("roles", code)).join(", ");
  return (
    <>
      <div className="with-side">
        <Summary
          rows={[
            ["Status", <Tag key="status" status={status} />],
            ["Sent to the chair", day(view.sentToChairOn)],
            ["Approved", day(approvedOn)],
            ["Sent to", roles(sentTo)],
            ["Still to be sent to", roles(view.missingRecipients.map(({ role }) => role))],
            [
              "Present",
              view.presentForSitting.map(({ person, note }) => named(person) + (note ? ` (${note})` : "")).join("\n"),
            ],
            ["Apologies", view.apologies.map(named).join("\n")],
            ["Opening", view.opening],
            ["Closing", view.closing],
          ]}
        />
        <ul className="govuk-list side">
          {status === "draft" && !view.sentToChairOn && !can("panel.decide") && <SendToChair sittingId={sittingId} />}
          {operations.includes("approveSittingMinutes") && (
            <li>
              <Button to="approve" isMain={can("panel.decide")}>
                Approve the minutes
              </Button>
            </li>
          )}
          {operations.includes("distributeMinutes") && (
            <li>
              <Button to="send" isMain>
                Send out the minutes
              </Button>
            </li>
          )}
          <li>
            <Download path={`/minutes/${id}/page`} name="minutes">
              Download the minutes (PDF)
            </Download>
          </li>
          {hasRestrictedPart && (
            <li>
              <Download path={`/minutes/${id}/page?part=restricted`} name="minutes-restricted">
                Download the restricted part (PDF)
              </Download>
            </li>
          )}
          {operations.includes("updateMinutes") && (
            <li>
              <Link to={text}>Write the opening and closing</Link>
            </li>
          )}
          {operations.includes("draftMinutes") && (
            <li>
              <Link to="correct">Correct the minutes</Link>
            </li>
          )}
        </ul>
      </div>
      {status === "draft" && <Gaps view={view} />}
      {!view.complete && status !== "draft" && <p>You see only the children that you have access to.</p>}
      {hasRestrictedPart && <p>Restricted children and privileged text are printed only in the restricted part.</p>}
      {view.entries.map((entry) => (
        <section key={entry.bookingId}>
          <h2>
            {entry.childName}: {label("request_types", entry.requestType)}
          </h2>
          <Entry entry={entry} />
          <p className="inline">
            {operations.includes("updateMinutes") && (
              <WayLink
                way={{ to: entry.number ? `/bookings/${entry.bookingId}/decision` : text, name: "Write what was said" }}
                about={entry.childName}
              />
            )}
            <Download path={`/minutes/${id}/page?caseId=${entry.caseId}`} name="minute-for-one-child">
              Download this child's minute (PDF) <span className="govuk-visually-hidden">{entry.childName}</span>
            </Download>
          </p>
        </section>
      ))}
    </>
  );
}

/** Completing the sitting's task sends the draft. */
function SendToChair({ sittingId }: { sittingId: string }): ReactNode {
  const { items } = useRead("tasks", () => body(api.GET("/tasks", { params: { query: { sittingId, mine: true } } })));
  const task = items.find(({ followUp: { kind, code, caseId } }) => kind === "record" && code === "minutes" && !caseId);
  return (
    task && (
      <li>
        <Button to={`/follow-ups/${task.id}`} isMain>
          Send the draft to the chair
        </Button>
      </li>
    )
  );
}

function named({ name, role }: Api["MinutesPersonView"]): string {
  return joined([name, label("roles", role)]);
}

function Entry({ entry }: { entry: Api["MinutesItemView"] }): ReactElement {
  const results = [entry.recommendation, entry.decision].filter((result) => result !== null);
  const { urgentDecision: urgent, laterDecision } = entry;
  const isAwaited = entry.decision?.kind === "recommendation";
  return (
    <Summary
      rows={[
        ["Also present", entry.alsoPresent.map(named).join("\n")],
        ["Interests", entry.interests.join("\n")],
        ["Urgent decision, to ratify", urgent?.summary],
        ["Why it could not wait", urgent?.reason],
        ["Discussion", entry.discussion ?? "Nothing is written."],
        ["Legally privileged", entry.privileged],
        ...results.flatMap(rowsOf),
        ["Postponed", label("server", entry.postponed)],
        ["Decision", !entry.postponed && !laterDecision && (isAwaited ? "Not made yet" : !entry.decision && "None")],
        ["After these minutes were approved", laterDecision],
      ]}
    />
  );
}

function rowsOf(result: Api["MinutesDecisionView"]): [string, ReactNode][] {
  return [
    ["Outcome", <strong key="outcome">{result.summary}</strong>],
    ["Withdrawn", result.withdrawnOn && <Changed on={result.withdrawnOn} />],
    ["Corrected", result.correctedOn && <Changed on={result.correctedOn} />],
    ["Carers", listOf(result.carers)],
    ["Reasons", result.rationale],
    sentFactsRow(result.facts),
    ["Conditions", result.conditions.join("\n")],
    ["Timescale", result.timescale && prose(result.timescale)],
    ["Review on", day(result.reviewOn)],
    ["Members' views", viewsOf(result.memberViews)],
    [
      "Actions",
      result.actions.length > 0 && <ul className="govuk-list govuk-list--bullet">{result.actions.map(action)}</ul>,
    ],
  ];
}

function Changed({ on }: { on: string }): ReactElement {
  return <span className="late">On {day(on)}. These minutes have the earlier version.</span>;
}

function action(
  { action: code, description, responsibleRole, dueOn }: Api["MinutesActionView"],
  index: number,
): ReactElement {
  return (
    <li key={index}>
      {description ? prose(description) : label("actions", code)}
      <span className="quiet">{joined([label("roles", responsibleRole), dueOn && `by ${day(dueOn)}`])}</span>
    </li>
  );
}
