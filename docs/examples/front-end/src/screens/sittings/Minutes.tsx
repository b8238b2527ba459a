import { type ReactElement, type ReactNode, useEffect } from "react";
import { api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useId, useMinutes, useRead, useSitting } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Download } from "../../components/Download";
import { Link } from "../../components/links";
import { Offered } from "../../components/Offered";
import { Summary } from "../../components/Summary";
import { Tag } from "../../components/Tag";
import { WayLink } from "../../components/WayLink";
import { day } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { object } from "../../forms/schema";
import { paths } from "../../paths";
import { FilingLink } from "../filing/documents";
import { Gaps } from "./Gaps";
import { Entry, generalRows, lastShown } from "./MinutesText";
import { SittingPage } from "./SittingPage";

export function Minutes(): ReactElement {
  const view = useMinutes();
  return <SittingPage title="Minutes">{view ? <Written view={view} /> : <Start />}</SittingPage>;
}

function Start(): ReactElement {
  const { id: sittingId, sitting, notOffered } = useSitting(useId());

  async function save(_: object, header: Guards): Promise<Saved> {
    await api.POST("/sittings/{sittingId}/minutes", { params: { path: { sittingId }, header }, body: {} });
    return { to: paths.minutes(sittingId), message: "The draft is ready. Add what was said about each child." };
  }

  if (!can("panel.record")) return <p>There are no minutes that you can read yet.</p>;
  return (
    <Offered by={{ ...sitting, notOffered }} operation="draftMinutes">
      <p>The draft will have the attendance and the decisions. You add only what was said.</p>
      <Form schema={object({})} button="Start the minutes" cancel={paths.sitting(sittingId)} save={save} />
    </Offered>
  );
}

function Written({ view }: { view: Api["MinutesView"] }): ReactElement {
  const { id, sittingId, status, operations, approvedOn, sentTo, revision, reason } = view.minutes;
  const text = paths.writeMinutes(sittingId);
  const hasRestrictedPart = view.entries.some(({ restricted, privileged }) => restricted || privileged);
  const roles = (codes: string[]): string => codes.map((code) => label("roles", code)).join(", ");
  const unsent = [...new Set(view.missingRecipients.map(({ role }) => role))].filter((role) => !sentTo.includes(role));
  const isSentBack = view.sentBack !== null && !view.sentToChairOn;
  const mustCorrect = view.outOfDate && operations.includes("draftMinutes");
  useEffect(() => void (lastShown.view = view), [view]);
  return (
    <>
      <News view={view} />
      <div className="with-side">
        <Summary
          rows={[
            ["Status", <Tag key="status" status={status} />],
            ["Revision", revision > 1 && `${revision}, which corrects minutes that were approved`],
            ["Why it was corrected", reason],
            ["Sent to the chair", day(view.sentToChairOn)],
            ["Approved", day(approvedOn)],
            ["Sent to", roles(sentTo)],
            ["Still to be sent to", roles(unsent)],
            ...generalRows(view),
          ]}
        />
        <ul className="govuk-list side">
          {mustCorrect && (
            <li>
              <Button to={paths.correctMinutes(sittingId)} isMain>
                Correct the minutes
              </Button>
            </li>
          )}
          {status === "draft" && !view.sentToChairOn && !can("panel.decide") && (
            <SendToChair sittingId={sittingId} isAgain={isSentBack} />
          )}
          {operations.includes("approveSittingMinutes") && (
            <li>
              <Button to={paths.approveMinutes(sittingId)} isMain={can("panel.decide") && !isSentBack}>
                {can("panel.decide") ? "Approve the minutes" : "Record the chair's approval"}
              </Button>
            </li>
          )}
          {operations.includes("sendMinutesBack") && (
            <li>
              <Button to={paths.sendMinutesBack(sittingId)}>Send the draft back</Button>
            </li>
          )}
          {operations.includes("distributeMinutes") && (
            <li>
              <Button
                to={paths.sendMinutes(sittingId)}
                isMain={!view.outOfDate && (status === "approved" || unsent.length > 0)}
              >
                Send out the minutes
              </Button>
            </li>
          )}
          <FilingLink sittingId={sittingId} />
          <li>
            <Download path={`/minutes/${id}/page`}>Download the minutes (PDF)</Download>
          </li>
          {hasRestrictedPart && (
            <li>
              <Download path={`/minutes/${id}/page?part=restricted`}>Download the restricted part (PDF)</Download>
            </li>
          )}
          {operations.includes("updateMinutes") && (
            <li>
              <Link to={text}>Write the opening and closing</Link>
            </li>
          )}
          {operations.includes("draftMinutes") && !mustCorrect && (
            <li>
              <Link to={paths.correctMinutes(sittingId)}>Correct the minutes</Link>
            </li>
          )}
        </ul>
      </div>
      {status === "draft" && <Gaps view={view} />}
      {!view.complete && status !== "draft" && <p>You see only the children that you have access to.</p>}
      {hasRestrictedPart && <p>Restricted children and privileged text are printed only in the restricted part.</p>}
      {view.entries.map((entry) => (
        <Entry key={entry.bookingId} entry={entry}>
          <p className="inline">
            {operations.includes("updateMinutes") && (
              <WayLink
                way={{ to: entry.number ? paths.agendaItem(entry.bookingId) : text, name: "Write what was said" }}
                about={entry.childName}
              />
            )}
            <Download path={`/minutes/${id}/page?caseId=${entry.caseId}`}>
              Download this child's minute (PDF) <span className="govuk-visually-hidden">{entry.childName}</span>
            </Download>
          </p>
        </Entry>
      ))}
    </>
  );
}

/** Says if the minutes are out of date, or if the chair has sent the draft back. */
function News({ view: { outOfDate, sentBack, sentToChairOn } }: { view: Api["MinutesView"] }): ReactNode {
  if (outOfDate) {
    return (
      <p className="govuk-inset-text">
        <span className="late">These minutes are out of date.</span> A decision, the attendance or a form has changed
        since the chair approved them. They need a correction, which the chair must approve.
      </p>
    );
  }
  return (
    sentBack && (
      <div className="govuk-inset-text">
        <p>
          <strong>The chair sent this draft back on {day(sentBack.on)}:</strong>
        </p>
        <p className="typed">{sentBack.comment}</p>
        {sentToChairOn && <p>It is now with the chair again.</p>}
      </div>
    )
  );
}

/** Links to the sitting's task to write the minutes, because completing that task sends the draft to the chair. */
function SendToChair({ sittingId, isAgain }: { sittingId: string; isAgain: boolean }): ReactNode {
  const { items } = useRead("tasks", () => body(api.GET("/tasks", { params: { query: { sittingId, mine: true } } })));
  const task = items.find(({ followUp: { kind, code, caseId } }) => kind === "record" && code === "minutes" && !caseId);
  return (
    task && (
      <li>
        <Button to={paths.task(task.id)} isMain>
          {isAgain ? "Send the draft to the chair again" : "Send the draft to the chair"}
        </Button>
      </li>
    )
  );
}
