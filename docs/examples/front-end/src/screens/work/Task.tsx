import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useRead, useTask } from "../../api/read";
import { nullOn } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Download } from "../../components/Download";
import { Link } from "../../components/links";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { type LinkState, useOrigin } from "../../components/place";
import { Summary } from "../../components/Summary";
import { Tag } from "../../components/Tag";
import { WayLink } from "../../components/WayLink";
import { day, joined, listOf, nameOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { paths } from "../../paths";
import { CHECK_BOOKING, hasScreen, isOpen, pageOfChild, postOf, wayOfTask } from "../../steps";
import { paperName, ToApprove } from "../bookings/Papers";
import { documentName, DownloadToFile, whoseFile } from "../filing/documents";
import { ReportRows, useReports } from "../week/Reports";
import { AnswerApologies } from "./AnswerApologies";
import { apologiesOf } from "./apologies";
import { useCaseStaff } from "./assignees";
import { cancellingOf } from "./CancelTask";
import { ADDRESSEES, lackedBy, NO_ADDRESSEE, SentLetter } from "./letters";
import { StaffName } from "./StaffName";

const CHECK_LETTER = "check_sent_letter";
const MINUTES_TASKS = ["minutes", "approve_minutes", "correct_minutes"];
const RESTRICTION_TASKS = ["check_waiting_cases", "check_imported_restrictions"];

export function Task(): ReactElement {
  const [task, origin] = [useTask(), useOrigin()];
  if (apologiesOf(task.followUp)) return <AnswerApologies task={task} />;
  const { id, caseId, bookingId, sittingId, kind, operations, ...facts } = task.followUp;
  const { description, cancelledBy, cancelledBecause, letterId } = facts.details as Record<string, string | undefined>;
  const { askedBy, putOffFrom, putOffBecause, reopenedBecause } = facts.details as Record<string, string | undefined>;
  const { aboutBookingId } = facts.details as Record<string, string | undefined>;
  const { missingDocuments = [] } = facts.details as { missingDocuments?: string[] };
  const canChange = operations.includes("updateFollowUp");
  const { filing } = task;
  const isToDo = isOpen(task.followUp);
  const lacked = operations.includes("draftLetter") ? lackedBy(task) : [];
  const isUnwritten = lacked.length > 0;
  return (
    <Page
      title="Task"
      heading={prose(task.title)}
      caption={nameOf(task) || undefined}
      back={[paths.myWork(), "My work"]}
    >
      <Summary
        rows={[
          ["What to do", description && description !== task.title && prose(description)],
          ["Child", caseId && <Link to={pageOfChild(caseId, task.followUp)}>{nameOf(task)}</Link>],
          [
            "Panel",
            (bookingId || sittingId) && (
              <span className="inline">
                {bookingId && <Link to={paths.booking(bookingId)}>Booking</Link>}
                {sittingId && <Link to={paths.sitting(sittingId)}>Sitting</Link>}
              </span>
            ),
          ],
          ["About", aboutBookingId && <Link to={paths.booking(aboutBookingId)}>The booking</Link>],
          ["Document", filing && documentName({ ...task, filing })],
          ["Whose file", filing && whoseFile(filing)],
          [
            "For",
            facts.assigneeName ??
              (isToDo && caseId ? (
                <Holders key="for" caseId={caseId} post={postOf(task.followUp)} />
              ) : (
                label("roles", postOf(task.followUp))
              )),
          ],
          ["Papers to send", isToDo && missingDocuments.map(paperName).join("\n")],
          ["Asked by", askedBy && <StaffName key="asker" userId={askedBy} />],
          ["Asked on", askedBy && day(facts.createdAt)],
          ["Due", day(facts.dueOn)],
          ["Put off from", day(putOffFrom)],
          ["Why it was put off", putOffBecause],
          ["Why it was reopened", isToDo && reopenedBecause],
          [
            "Reminder",
            isToDo && (facts.remindOn || canChange) && (
              <span className="inline">
                {day(facts.remindOn)}
                {canChange && (
                  <Link to={paths.changeTask(task.id)} state={{ from: origin } satisfies LinkState}>
                    {facts.remindOn ? "Change the reminder" : "Set a reminder"}
                  </Link>
                )}
              </span>
            ),
          ],
          ["Next sitting that can take it", day(task.offeredSitting?.heldOn)],
          [
            "Status",
            <Tag key="status" status={cancelledBy && facts.status === "cancelled" ? "dropped" : facts.status} />,
          ],
          ["Done on", day(facts.completedOn)],
          ["Filed as", facts.completedOn && filing?.reference],
          ["Dropped by", cancelledBy && <StaffName key="by" userId={cancelledBy} />],
          ["Why it was dropped", cancelledBy && cancelledBecause],
          ["Note", facts.note],
        ]}
      />
      <div className="govuk-button-group">
        {sittingId && (
          <>
            <Button to={paths.minutes(sittingId)} when={MINUTES_TASKS.includes(facts.code)}>
              Open the minutes
            </Button>
            <Button
              to={paths.sendMinutesBack(sittingId)}
              when={isToDo && facts.code === "approve_minutes" && can("panel.decide")}
            >
              Send the draft back
            </Button>
            <Button to={paths.fileSitting(sittingId)} when={filing !== null}>
              See all that the sitting has to file
            </Button>
          </>
        )}
        <Button to={paths.restrictedCases()} when={RESTRICTION_TASKS.includes(facts.code) && can("access.manage")}>
          See the restricted cases
        </Button>
        {bookingId && (
          <Button to={paths.takeOff(bookingId)} when={isToDo && facts.code === CHECK_BOOKING} isMain>
            Withdraw the booking
          </Button>
        )}
        {isToDo && aboutBookingId && <BookingButtons task={task} bookingId={aboutBookingId} />}
        <Button to={paths.writeLetter(task.id)} when={operations.includes("draftLetter")} isMain={isUnwritten}>
          Write the letter
        </Button>
        <Button to={paths.changeTask(task.id)} from={origin} when={canChange}>
          Hand over or change the task
        </Button>
        <Button to={paths.cancelTask(task.id)} from={origin} when={operations.includes("cancelFollowUp")}>
          {cancellingOf(task.followUp).offer}
        </Button>
        <Button to={paths.reopenTask(task.id)} from={origin} when={operations.includes("reopenFollowUp")}>
          Reopen this task
        </Button>
      </div>
      {isToDo && !caseId && !sittingId && facts.clauses.length > 0 && can("reports.read") && <Figures task={task} />}
      {isToDo && bookingId && facts.code === "approve_paper" && <PapersOf task={task} bookingId={bookingId} />}
      {isToDo && facts.code === CHECK_LETTER && letterId && <SentLetter letterId={letterId} />}
      {kind === "letter" && !isUnwritten && facts.status !== "cancelled" && (
        <p>
          <Download path={`/letters/${id}/page`} name="letter">
            Download the letter (PDF)
          </Download>
        </p>
      )}
      {filing && facts.status !== "cancelled" && (
        <p>
          <DownloadToFile task={{ ...task, filing }} />
        </p>
      )}
      {facts.status === "cancelled" || (filing && !isToDo) ? null : isUnwritten ? (
        <p>
          {lacked.includes(ADDRESSEES) && <strong>{NO_ADDRESSEE} </strong>}Write the letter first. You can then download
          it, and mark it as sent.
        </p>
      ) : isToDo && task.nextOperation !== "completeTask" ? (
        <OtherStep task={task} />
      ) : (
        <Completion task={task} />
      )}
    </Page>
  );
}

/** A post, with the people who hold it for the child. */
function Holders({ caseId, post }: { caseId: string; post: string | null }): string {
  const holders = useCaseStaff(caseId).filter(({ role }) => role === post);
  const names = holders.map(({ name, isCover }) => (isCover ? `${name} (as cover)` : name));
  return joined([label("roles", post), listOf(names)], ": ");
}

/** The buttons for a request about a booking. Each form leads back to this task, so that the user also answers the request. */
function BookingButtons({ task, bookingId }: { task: Api["TaskView"]; bookingId: string }): ReactElement {
  const params = { path: { bookingId } };
  const view = useRead("booking", () =>
    body(api.GET("/bookings/{bookingId}", { params })).catch(nullOn(403)).catch(nullOn(404)),
  );
  const [offered, from] = [view?.booking.operations ?? [], paths.task(task.id)];
  return (
    <>
      <Button to={paths.putBack(bookingId)} from={from} when={offered.includes("overridePaperworkRemoval")}>
        Agree, and put it back on the agenda
      </Button>
      <Button to={paths.moveBooking(bookingId)} from={from} when={offered.includes("moveBooking")}>
        Move to another sitting
      </Button>
    </>
  );
}

function PapersOf({ task, bookingId }: { task: Api["TaskView"]; bookingId: string }): ReactElement {
  const params = { path: { bookingId } };
  const { papers } = useRead("booking", () => body(api.GET("/bookings/{bookingId}", { params })));
  const { documents = [] } = task.followUp.details as { documents?: string[] };
  return <ToApprove bookingId={bookingId} papers={papers} documents={documents} />;
}

/** For a task that is about no child, such as a monthly report: the reports that its clauses require. */
function Figures({ task }: { task: Api["TaskView"] }): ReactElement {
  const reports = useReports().filter(({ clauses }) => clauses.some(({ id }) => task.followUp.clauses.includes(id)));
  return (
    <>
      {reports.length > 0 && <ReportRows reports={reports} />}
      <p>
        <Link to={paths.reports()}>See all reports, also for another period</Link>
      </p>
    </>
  );
}

function OtherStep({ task }: { task: Api["TaskView"] }): ReactElement {
  const way = wayOfTask(task);
  if (way) return <WayLink way={way} className="govuk-button" />;
  const who = label("roles", task.followUp.responsibleRole) || "The task's owner";
  return (
    <p className="govuk-inset-text">
      {hasScreen(task.nextOperation)
        ? `You cannot take this step from here. Who can: ${who}, from the page of the child or the sitting.`
        : `These pages have no form for this step. Who can take it: ${who}. Your IT service can help them to send the operation “${task.nextOperation}” to the server.`}{" "}
      The task ends when the step is taken.
    </p>
  );
}

function wordsFor({ followUp, filing }: Api["TaskView"]): Record<"heading" | "button" | "message", string> {
  const { kind, code, caseId } = followUp;
  if (filing)
    return {
      heading: "When it is on the file",
      button: "Mark as filed",
      message: "The document is recorded as filed.",
    };
  if (kind === "letter")
    return {
      heading: "When you have posted the letter",
      button: "Mark as sent",
      message: "The letter is recorded as sent.",
    };
  if (code === CHECK_LETTER)
    return {
      heading: "If the change is too small to send it again",
      button: "Do not send it again",
      message: "The letter stays as it was sent.",
    };
  if ("aboutBookingId" in followUp.details)
    return { heading: "If you agree", button: "Send my answer", message: "Your answer is sent." };
  if (code === CHECK_BOOKING)
    return {
      heading: "If the panel should still hear it",
      button: "Keep the booking",
      message: "The booking is kept.",
    };
  if (kind === "record" && code === "minutes" && !caseId) {
    return {
      heading: "When the draft is ready",
      button: "Send the draft to the chair",
      message: "The draft is now with the chair for approval.",
    };
  }
  return { heading: "When you have done it", button: "Mark as done", message: "The task is done." };
}

function Completion({ task }: { task: Api["TaskView"] }): ReactElement {
  const { heading, button, message } = wordsFor(task);
  const folded = ["text", "facts", "legalAdviceTaken", "chairConsent", ...(task.filing ? [] : ["reference"])];

  async function save(answers: Api["TaskCompletion"], header: Guards): Promise<Saved> {
    const params = { path: { followUpId: task.id }, header };
    const { completedOn } = await body(api.POST("/follow-ups/{followUpId}/completion", { params, body: answers }));
    if (completedOn) return { to: paths.myWork(), message };
    return {
      to: paths.task(task.id),
      message: "Saved. The task stays open until everyone who must have it has been sent it.",
    };
  }

  return (
    <Offered by={task.followUp} operation="completeTask">
      <h2>{heading}</h2>
      <Form
        schema={task.schema}
        uiSchema={{ "ui:options": { folded } }}
        etag={task.etag}
        button={button}
        cancel={paths.myWork()}
        save={save}
      />
    </Offered>
  );
}
