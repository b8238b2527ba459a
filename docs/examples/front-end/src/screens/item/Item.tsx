import { type ReactElement, type ReactNode, Suspense } from "react";
import { api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useRead } from "../../api/read";
import { nullOn } from "../../api/refusal";
import { Failure } from "../../components/Failure";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Standing } from "../../components/Standing";
import { Summary } from "../../components/Summary";
import { Tag } from "../../components/Tag";
import { UrgentDecision } from "../../components/UrgentDecision";
import { day, joined, listOf, nameOf, prose } from "../../format";
import { Answers } from "../../forms/Answers";
import { paths } from "../../paths";
import { LegalAdvice } from "../bookings/LegalAdvice";
import { PapersInBrief } from "../bookings/Papers";
import { Recorded } from "../bookings/Recorded";
import { ItemForm } from "./ItemForm";
import { attendanceForm, formsToFillIn, takesNotes } from "./questions";
import { type Item as Records, useItem } from "./reads";

/** The screen of one agenda item: what the panel needs to know about the child, and the form that records the hearing. */
export function Item(): ReactElement {
  const item = useItem();
  const { view, hearing, sitting, agenda, siblings, minutes } = item;
  const { booking } = view;
  const entry = agenda.find(({ bookingId }) => bookingId === view.id);
  const discussion = minutes?.entries.find(({ bookingId }) => bookingId === view.id)?.discussion;
  const toRead = hearing.itemForms.filter((form) => !formsToFillIn(item).includes(form));
  return (
    <Page
      title="Agenda item"
      heading={joined([entry && `${entry.number}.`, nameOf(booking.child)], " ")}
      caption={joined([label("request_types", booking.requestType), day(view.heldOn), booking.slotStartTime], " · ")}
      back={[paths.sitting(sitting.id), "Sitting"]}
    >
      <div className="with-side">
        <div>
          <Failure>
            <Suspense fallback={<p aria-busy>Loading…</p>}>
              <InBrief item={item} />
            </Suspense>
          </Failure>
          <UrgentDecision decision={view.urgentDecision} />
          <Warnings item={item} />
        </div>
        <div className="side">
          <h2 className="govuk-heading-s">Papers</h2>
          <PapersInBrief view={view} />
          <LegalAdvice bookingId={view.id} />
          <ul className="govuk-list">
            {siblings.map((sibling) => (
              <li key={sibling.bookingId}>
                Heard with <Link to={paths.agendaItem(sibling.bookingId)}>{nameOf(sibling)}</Link>
              </li>
            ))}
            <li>
              <Link to={paths.booking(view.id)}>Open the booking</Link>
            </li>
          </ul>
        </div>
      </div>
      {discussion && !takesNotes(item) && <Summary rows={[["What was said", discussion]]} />}
      {toRead.map(({ form, title, schema, submission }) => (
        <section className="answers" key={form}>
          <h2>{title}</h2>
          {submission ? <Answers schema={schema} value={submission.content} /> : <p>It is not filled in yet.</p>}
        </section>
      ))}
      <Recorded view={view} recommendationId={hearing.recommendationId} />
      <ItemForm item={item} />
      {view.booking.operations.includes("deferBooking") && (
        <p>
          <Link to={paths.takeOff(view.id)}>If the panel cannot hear it yet, put it off without a decision</Link>
        </p>
      )}
    </Page>
  );
}

function InBrief({ item: { view, hearing, agenda } }: { item: Records }): ReactElement {
  const { caseId, child, about, carers, standing, status } = view.booking;
  const overview = useRead("overview", () =>
    body(api.GET("/cases/{caseId}/overview", { params: { path: { caseId } } }))
      .catch(nullOn(403))
      .catch(nullOn(404)),
  );
  const stage = overview?.stage && label("stages", overview.stage);
  return (
    <Summary
      rows={[
        [
          "Child",
          overview ? (
            <Link key="child" to={paths.child(caseId)}>
              {child?.reference}
            </Link>
          ) : (
            child?.reference
          ),
        ],
        ["Date of birth", day(overview?.case.dateOfBirth)],
        ["Stage", stage && joined([stage, overview.stageSince && `since ${day(overview.stageSince)}`])],
        ["Social worker", agenda.find(({ bookingId }) => bookingId === view.id)?.socialWorkerName],
        ["About", label("options", about)],
        ["Carers", listOf(carers)],
        [
          "Status",
          (status !== "listed" || standing !== "awaiting_panel") && (
            <Standing key="status" standing={standing} status={status} />
          ),
        ],
        ["Chair", hearing.chairName],
        [
          "Stood down",
          hearing.stoodDownWithSibling.length > 0 &&
            `${listOf(hearing.stoodDownWithSibling)}, for a sibling and so for this child too`,
        ],
        ["Quorum", hearing.quorum && <Tag key="quorum" status={hearing.quorum.state} />],
      ]}
    />
  );
}

/** What the panel should know before it decides. */
function Warnings({ item }: { item: Records }): ReactNode {
  const { view, hearing, siblings } = item;
  const { booking, findings, notOffered } = view;
  if (booking.decisionId && !booking.operations.includes("recordDecision")) return null;
  const { quorum } = hearing;
  const refused = notOffered.find(({ operation }) => operation === "recordDecision")?.reason;
  const hasForm = booking.operations.includes("recordRecommendation") && !hearing.recommendationId;
  const messages = [
    ...hearing.stoodDownBefore.map(
      ({ name }) =>
        `${name ?? "A member"} stood down for this child at another sitting. If they are here, add that under Interests, or they count for the quorum.`,
    ),
    quorum?.state === "not_quorate" && "Without a quorum the panel can only put the decision off.",
    quorum &&
      !hearing.chairName &&
      !hearing.recommendationId &&
      !can("panel.decide") &&
      attendanceForm(item) &&
      "The list does not show who chairs this item. Choose the chair's post in the sitting's attendance, or type their name with the decision.",
    ...[...(quorum?.findings ?? []), ...findings].map(({ message }) => message),
    ...hearing.obstacles.map(
      ({ outcome, message }) => `"${label("outcomes", outcome)}" is not possible now: ${message}`,
    ),
    can("panel.record") && !hasForm && refused,
    siblings.length > 0 &&
      !hearing.canShare &&
      "One of these children is restricted, so each has their own notes and decision.",
  ].filter((message) => typeof message === "string");
  return (
    messages.length > 0 && (
      <div className="govuk-inset-text">
        {[...new Set(messages)].map((message) => (
          <p key={message}>{prose(message)}</p>
        ))}
      </div>
    )
  );
}
