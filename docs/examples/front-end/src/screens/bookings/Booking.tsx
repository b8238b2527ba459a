import type { ReactElement } from "react";
import { Link } from "react-router";
import { api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useBooking, useRead } from "../../api/read";
import { Button } from "../../components/Button";
import { Findings } from "../../components/Findings";
import { Page } from "../../components/Page";
import { Summary } from "../../components/Summary";
import { Tag } from "../../components/Tag";
import { TaskRows } from "../../components/TaskRows";
import { day, joined, nameOf, prose } from "../../format";
import { LegalAdvice } from "./LegalAdvice";
import { Papers } from "./Papers";

export function Booking(): ReactElement {
  const view = useBooking();
  const { booking, dates, findings, notOffered } = view;
  const whyNoDecision = notOffered.find(({ operation }) => operation === "recordDecision")?.reason;
  return (
    <Page title="Booking" heading={label("request_types", booking.requestType)} caption={nameOf(booking.child)}>
      <div className="with-side">
        <Summary
          rows={[
            [
              "Child",
              <Link key="child" to={`/children/${booking.caseId}`}>
                {nameOf(booking.child)}
              </Link>,
            ],
            [
              "Sitting",
              <Link key="sitting" to={`/sittings/${booking.sittingId}`}>
                {joined([day(view.heldOn), booking.slotStartTime])}
              </Link>,
            ],
            ["Status", <Tag key="status" status={booking.status} />],
            ["Reason", !booking.decisionId && label("server", booking.statusReason)],
            ["Papers due", day(dates.find(({ name }) => name === "paperworkDueOn")?.on)],
          ]}
        />
        <ul className="govuk-list side">
          {booking.operations.includes("recordRecommendation") && (
            <li>
              <Button to="recommendation" isMain>
                Record the recommendation
              </Button>
            </li>
          )}
          {booking.operations.includes("recordDecision") && (
            <li>
              <Button to="decision" isMain>
                Record the decision
              </Button>
            </li>
          )}
          {booking.operations.includes("recordLegalAdvice") && (
            <li>
              <Link to="legal-advice">Record legal advice</Link>
            </li>
          )}
          {booking.operations.includes("overridePaperworkRemoval") && (
            <li>
              <Link to="put-back">Put back on the agenda</Link>
            </li>
          )}
          {booking.operations.includes("moveBooking") && (
            <li>
              <Link to="move">Move to another sitting</Link>
            </li>
          )}
          {(booking.operations.includes("withdrawBooking") || booking.operations.includes("deferBooking")) && (
            <li>
              <Link to="take-off">Take off the agenda</Link>
            </li>
          )}
          {whyNoDecision && booking.status === "listed" && can("panel.record") && (
            <li className="quiet">Decision: {prose(whyNoDecision)}</li>
          )}
        </ul>
      </div>
      {booking.decisionId ? <Decision decisionId={booking.decisionId} /> : <Findings findings={findings} />}
      <Papers view={view} />
      <LegalAdvice bookingId={view.id} />
    </Page>
  );
}

function Decision({ decisionId }: { decisionId: string }): ReactElement {
  const decision = useRead("decision", () =>
    body(api.GET("/decisions/{decisionId}", { params: { path: { decisionId } } })),
  );
  return (
    <section>
      <h2>Decision</h2>
      <Summary
        rows={[
          ["Outcome", label("outcomes", decision.outcome)],
          ["Decided", joined([day(decision.decidedOn), label("roles", decision.decidedBy)])],
          ["Reasons", decision.rationale],
          ["Conditions", decision.conditions.join("\n")],
          ["Timescale", decision.timescale && prose(decision.timescale)],
          ["Review on", day(decision.reviewOn)],
        ]}
      />
      <Findings findings={decision.findings} />
      {decision.operations.includes("withdrawDecision") && (
        <p>
          <Link to={`/decisions/${decisionId}/withdraw`}>Withdraw a wrong decision</Link>
        </p>
      )}
      <h2>Open tasks from the decision</h2>
      <TaskRows filter={{ decisionId, caseId: decision.caseId }} empty="There are none." />
    </section>
  );
}
