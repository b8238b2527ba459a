import type { ReactElement } from "react";
import { Link } from "react-router";
import { all, api } from "../../api/client";
import { label } from "../../api/council";
import { useId, useOverview, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Page } from "../../components/Page";
import { Reason } from "../../components/Reason";
import { Summary } from "../../components/Summary";
import { Table } from "../../components/Table";
import { Tag } from "../../components/Tag";
import { TaskRows } from "../../components/TaskRows";
import { day, joined, nameOf, prose } from "../../format";
import { EnteredFacts } from "./EnteredFacts";

const BUTTONS = [
  ["createBooking", "book", "Book a panel"],
  ["createCareEvent", "event", "Record a review, plan or meeting"],
  ["putCaseFact", "fact", "Enter a fact"],
  ["submitForm", "form", "Fill in a form"],
  ["createExceptionReport", "report", "Write an exception report"],
  ["recordTrackerEntry", "tracker", "Add to a tracker, or update it"],
  ["createAction", "task", "Add a task"],
  ["updateCase", "details", "Change details or carers"],
  ["recordUrgentDecision", "decision", "Record a decision outside panel"],
  ["closeCase", "status", "Close the case"],
  ["reopenCase", "status", "Reopen the case"],
] as const;

export function Child(): ReactElement {
  const caseId = useId();
  const overview = useOverview();
  const { case: child, exceptions, bookings, decisions, tasks, exceptionReports, formSubmissions } = overview;
  const otherReasons = overview.otherReasons ?? [];
  // Only a fact that was set by name has no such date.
  const entered = overview.facts.filter(({ knownOn }) => knownOn === null);
  const outsidePanel = decisions?.filter(({ bookingId }) => !bookingId) ?? [];
  return (
    <Page title="Child" heading={nameOf(child)} caption={`Reference ${child.reference}`}>
      <div className="with-side">
        <Details overview={overview} />
        <ul className="govuk-list side">
          {BUTTONS.filter(([operation]) => child.operations.includes(operation)).map(([operation, to, name]) => (
            <li key={to}>
              {operation === "createBooking" ? (
                <Button to={to} isMain>
                  {name}
                </Button>
              ) : (
                <Link to={to}>{name}</Link>
              )}
            </li>
          ))}
          <li>
            <Link to="history">See the history</Link>
          </li>
          {child.operations.includes("setCaseRestriction") && (
            <li>
              <Link to={`/access/${caseId}`}>Who can see this child</Link>
            </li>
          )}
        </ul>
      </div>
      {exceptions && (
        <section>
          <h2>What needs action</h2>
          {exceptions.length + otherReasons.length === 0 && <p>Nothing is overdue.</p>}
          {byMatter(exceptions).map(({ finding, step }, index) => (
            <Reason key={index} caseId={caseId} reason={finding} step={step} />
          ))}
          {otherReasons.map((reason, index) => (
            <Reason key={index} caseId={caseId} reason={reason} step={reason.step} />
          ))}
        </section>
      )}
      {bookings && (
        <section>
          <h2>Panel bookings</h2>
          <Table
            rows={bookings}
            empty="The child has not been booked for a panel."
            columns={{
              Request: ({ id, requestType }) => (
                <Link to={`/bookings/${id}`}>{label("request_types", requestType)}</Link>
              ),
              Sitting: ({ heldOn }) => day(heldOn),
              Status: ({ status }) => <Tag status={status} />,
              Decision: ({ decisionId }) => label("outcomes", decisions?.find(({ id }) => id === decisionId)?.outcome),
            }}
          />
        </section>
      )}
      {outsidePanel.length > 0 && (
        <section>
          <h2>Decisions outside panel</h2>
          <Table
            rows={outsidePanel}
            empty=""
            columns={{
              Request: ({ requestType }) => label("request_types", requestType),
              Decided: ({ decidedOn, decidedBy }) => joined([day(decidedOn), label("roles", decidedBy)]),
              Decision: ({ outcome, status }) =>
                joined([label("outcomes", outcome), status === "withdrawn" && "withdrawn"]),
            }}
          />
        </section>
      )}
      {tasks && (
        <section>
          <h2>Open tasks</h2>
          <TaskRows filter={{ caseId }} empty="There are no open tasks." />
        </section>
      )}
      {!!exceptionReports?.length && (
        <section>
          <h2>Exception reports</h2>
          <Table
            rows={exceptionReports}
            empty=""
            columns={{
              About: ({ id, finding }) => <Link to={`/exception-reports/${id}`}>{prose(finding.message)}</Link>,
              Written: ({ asOf }) => day(asOf),
              Status: ({ status, acceptedUntil }) =>
                acceptedUntil ? `Delay accepted until ${day(acceptedUntil)}` : <Tag status={status} />,
            }}
          />
        </section>
      )}
      {entered.length > 0 && <EnteredFacts facts={entered} />}
      {!!formSubmissions?.length && <Forms submissions={formSubmissions} />}
    </Page>
  );
}

/** The law and the policy can each have a finding on one matter, which one step ends. */
function byMatter(exceptions: Api["ExceptionView"][]): Api["ExceptionView"][] {
  const matters = new Map<string, Api["ExceptionView"]>();
  for (const one of exceptions) {
    const key = `${one.finding.matter ?? one.finding.code} ${one.step?.kind}`;
    const first = matters.get(key);
    const message = joined([first?.finding.message, one.finding.message], " ");
    const dueOn = [first?.finding.dueOn, one.finding.dueOn].filter(Boolean).toSorted()[0] ?? null;
    matters.set(key, { ...(first ?? one), finding: { ...one.finding, message, dueOn } });
  }
  return [...matters.values()];
}

function Details({
  overview: { case: child, timeline, stage, stageSince },
}: {
  overview: Api["CaseOverview"];
}): ReactElement {
  const care = timeline.timesInCare.at(-1);
  const episode = care?.episodes.at(-1);
  const people = child.people.map(({ role, name, person }): [string, string] => [
    label("roles", role),
    name ?? person ?? "",
  ]);
  return (
    <Summary
      rows={[
        ["Case", child.status === "closed" && `Closed on ${day(child.closedOn)}`],
        ["Access", child.restricted && "Restricted"],
        ["Stage", joined([label("stages", stage), stageSince && `since ${day(stageSince)}`])],
        ["Date of birth", day(child.dateOfBirth) || "Not recorded"],
        [
          "In care",
          care && (care.endedOn ? `${day(care.startedOn)} to ${day(care.endedOn)}` : `Since ${day(care.startedOn)}`),
        ],
        ["Legal status", label("ssda903_legal_status", episode?.legalStatus)],
        ["Placement", label("ssda903_placement", episode?.placement)],
        ["Plan", label("options", care?.plans.findLast(({ endedOn }) => !endedOn)?.code)],
        ["Last review", day(care?.reviews.at(-1))],
        ["Team", child.team],
        ...people,
      ]}
    />
  );
}

function Forms({ submissions }: { submissions: Api["FormSubmissionView"][] }): ReactElement {
  const forms = useRead("forms", () => all((query) => api.GET("/forms", { params: { query } })));
  const titleOf = (form: string): string => forms.find(({ code }) => code === form)?.title ?? label("documents", form);
  return (
    <section>
      <h2>Forms</h2>
      <Table
        rows={submissions}
        empty=""
        columns={{
          Form: ({ id, form }) => <Link to={`/form-submissions/${id}`}>{titleOf(form)}</Link>,
          "Filled in": ({ createdAt }) => day(createdAt),
        }}
      />
    </section>
  );
}
