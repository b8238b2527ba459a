import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useBooking, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { CarersLeft } from "../../components/CarersLeft";
import { Findings } from "../../components/Findings";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Standing } from "../../components/Standing";
import { Summary } from "../../components/Summary";
import { TaskRows } from "../../components/TaskRows";
import { UrgentDecision } from "../../components/UrgentDecision";
import { day, joined, listOf, nameOf, prose } from "../../format";
import { paths } from "../../paths";
import { CHECK_BOOKING } from "../../steps";
import { useHearing } from "../item/reads";
import { isCalledOff } from "../work/ComingBookings";
import { takesCarers } from "./carers";
import { LegalAdvice } from "./LegalAdvice";
import { Papers, papersDue } from "./Papers";
import { Recorded } from "./Recorded";

export function Booking(): ReactElement {
  const view = useBooking();
  const { booking, dates, findings, notOffered } = view;
  const { recommendationId, siblingBookingIds } = useHearing();
  const siblings = useRead("siblings", () =>
    Promise.all(
      siblingBookingIds.map((bookingId) => body(api.GET("/bookings/{bookingId}", { params: { path: { bookingId } } }))),
    ),
  );
  const whyNot = (wanted: Api["Operation"]): string | undefined =>
    notOffered.find(({ operation }) => operation === wanted)?.reason;
  const isUnheard = !booking.decisionId && booking.status !== "withdrawn";
  const canAsk = can("actions.write") && isUnheard;
  const whyNoDecision = whyNot("recordDecision");
  const whyNotBack =
    booking.status === "removed_from_list" && can("panel.record") && whyNot("overridePaperworkRemoval");
  return (
    <Page title="Booking" heading={label("request_types", booking.requestType)} caption={nameOf(booking.child)}>
      {view.carersLeftOn && (
        <>
          <CarersLeft on={view.carersLeftOn} />
          <TaskRows filter={{ caseId: booking.caseId, bookingId: view.id, code: [CHECK_BOOKING] }} empty="" />
        </>
      )}
      <div className="with-side">
        <Summary
          rows={[
            [
              "Child",
              <Link key="child" to={paths.child(booking.caseId)}>
                {nameOf(booking.child)}
              </Link>,
            ],
            [
              "Sitting",
              <Link key="sitting" to={paths.sitting(booking.sittingId)}>
                {joined([day(view.heldOn), isCalledOff(booking) ? "cancelled" : booking.slotStartTime])}
              </Link>,
            ],
            [
              "Heard together with",
              siblings.length > 0 && (
                <span className="inline" key="siblings">
                  {siblings.map((sibling) => (
                    <Link key={sibling.id} to={paths.booking(sibling.id)}>
                      {nameOf(sibling.booking.child)}
                    </Link>
                  ))}
                </span>
              ),
            ],
            ["Carers", listOf(booking.carers) || (takesCarers(booking) && "Not named yet")],
            ["Status", <Standing key="status" standing={booking.standing} status={booking.status} />],
            ["Reason", !booking.decisionId && label("server", booking.statusReason)],
            ["Papers due", papersDue(dates)],
          ]}
        />
        <ul className="govuk-list side">
          {view.heldOn <= view.asOf && (
            <li>
              <Button to={paths.agendaItem(view.id)} isMain={booking.operations.includes("recordDecision")}>
                Notes and decision
              </Button>
            </li>
          )}
          {takesCarers(booking) && (
            <li>
              <Link to={paths.changeCarers(view.id)}>
                {booking.carers.length > 0 ? "Correct the carers" : "Name the carers"}
              </Link>
            </li>
          )}
          {booking.operations.includes("recordLegalAdvice") && (
            <li>
              <Link to={paths.giveAdvice(view.id)}>Record legal advice</Link>
            </li>
          )}
          {booking.operations.includes("overridePaperworkRemoval") && (
            <li>
              <Link to={paths.putBack(view.id)}>Put back on the agenda</Link>
            </li>
          )}
          {whyNotBack && <li className="quiet">It cannot be put back: {prose(whyNotBack)}</li>}
          {canAsk && !can("panel.decide") && view.asOf <= view.heldOn && (
            <li>
              <Link to={paths.askChair(view.id)}>Ask the chair, for example to keep it on the agenda</Link>
            </li>
          )}
          {canAsk && !can("panel.manage") && (
            <li>
              <Link to={paths.askAdministrator(view.id)}>Ask the administrator to move it to another sitting</Link>
            </li>
          )}
          {booking.operations.includes("moveBooking") && (
            <li>
              <Link to={paths.moveBooking(view.id)}>Move to another sitting</Link>
            </li>
          )}
          {(booking.operations.includes("withdrawBooking") || booking.operations.includes("deferBooking")) && (
            <li>
              <Link to={paths.takeOff(view.id)}>Take off the agenda</Link>
            </li>
          )}
          {whyNoDecision && booking.status === "listed" && view.heldOn <= view.asOf && can("panel.record") && (
            <li className="quiet">Decision: {prose(whyNoDecision)}</li>
          )}
        </ul>
      </div>
      <UrgentDecision decision={view.urgentDecision} />
      {isUnheard && <Findings findings={findings.filter(({ code }) => code !== "booked_carers_left")} />}
      <Recorded view={view} recommendationId={recommendationId} />
      {booking.decisionId && (
        <section>
          <h2>Open tasks from the decision</h2>
          <TaskRows filter={{ decisionId: booking.decisionId, caseId: booking.caseId }} empty="There are none." />
        </section>
      )}
      <Papers view={view} siblings={siblings} />
      <LegalAdvice bookingId={view.id} />
    </Page>
  );
}
