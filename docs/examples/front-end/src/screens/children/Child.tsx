import type { ReactElement } from "react";
import { all, api } from "../../api/client";
import { label } from "../../api/council";
import { useId, useOverview, usePolicy } from "../../api/read";
import type { Api } from "../../api/types";
import { CarersLeft } from "../../components/CarersLeft";
import { DataDay } from "../../components/DataDay";
import { Findings } from "../../components/Findings";
import { Folded } from "../../components/Folded";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { listOfRow } from "../../components/place";
import { Reason } from "../../components/Reason";
import { Table } from "../../components/Table";
import { Tag } from "../../components/Tag";
import { TaskRows } from "../../components/TaskRows";
import { count, day, joined, nameOf, prose } from "../../format";
import { paths } from "../../paths";
import { OnFile } from "../filing/OnFile";
import { ChildMenu } from "./ChildMenu";
import { Decisions } from "./Decisions";
import { EnteredFacts } from "./EnteredFacts";
import { LaterDeadlines } from "./LaterDeadlines";
import { NotChecked } from "./NotChecked";
import { ReportStatus } from "./reports";
import { Story } from "./Story";

export function Child(): ReactElement {
  const caseId = useId();
  const overview = useOverview();
  const { case: child, steps, tasks, exceptionReports, formSubmissions } = overview;
  // Only the facts that staff entered directly have no `knownOn`.
  const entered = overview.facts.filter(({ knownOn }) => knownOn === null);
  const isCarer = child.kind === "carer";
  const caption = [
    `Reference ${child.reference}`,
    child.dateOfBirth ? `born ${day(child.dateOfBirth)}` : !isCarer && "date of birth not recorded",
    isCarer && "A carer's own record",
    child.restricted && "Restricted",
    child.status === "closed" && `Closed on ${day(child.closedOn)}`,
  ];
  return (
    <Page
      title={isCarer ? "Carer" : "Child"}
      heading={nameOf(child)}
      caption={joined(caption, " · ")}
      back={listOfRow(caseId)}
    >
      <div className="with-side">
        <div>
          {child.status !== "closed" && <DataDay asOf={overview.asOf} knownTo={overview.knownTo} />}
          {!isCarer && <Story overview={overview} />}
          {overview.bookingsToCheck?.map(({ bookingId, carersLeftOn }) => (
            <CarersLeft key={bookingId} on={carersLeftOn}>
              {" "}
              <Link to={paths.booking(bookingId)}>Check the booking</Link>
            </CarersLeft>
          ))}
          {steps && !isCarer && <Steps overview={overview} steps={steps} />}
          <NotChecked caseId={caseId} all={overview.notChecked ?? []} />
        </div>
        <ChildMenu child={child} />
      </div>
      {tasks && (
        <section>
          <h2>Open actions and tasks</h2>
          <TaskRows filter={{ caseId }} empty="There are none." />
          <Folded title="Those that are done" reads>
            <TaskRows filter={{ caseId, status: ["completed"], kind: ["action", "letter"] }} empty="There are none." />
          </Folded>
          <Folded title="Those that were dropped or are no longer needed" reads>
            <TaskRows
              filter={{ caseId, status: ["cancelled"], kind: ["action", "letter", "record", "distribution"] }}
              empty="There are none."
            />
          </Folded>
        </section>
      )}
      <Decisions />
      <OnFile />
      {!!exceptionReports?.length && (
        <section>
          <h2>Accepted delays and exception reports</h2>
          <Table
            rows={exceptionReports}
            empty=""
            columns={{
              About: ({ id, finding }) => <Link to={paths.exceptionReport(id)}>{prose(finding.message)}</Link>,
              Written: ({ asOf }) => day(asOf),
              Status: (report) =>
                report.acceptedUntil &&
                !report.withdrawal &&
                exceptionReports.findLast(({ code }) => code === report.code) !== report ? (
                  <Tag status="replaced" />
                ) : (
                  <ReportStatus report={report} />
                ),
            }}
          />
        </section>
      )}
      {entered.length > 0 && (
        <Folded title={`Facts that staff have entered (${entered.length})`} reads>
          <EnteredFacts facts={entered} />
        </Folded>
      )}
      {!!formSubmissions?.length && (
        <Folded title={`Forms (${formSubmissions.length})`} reads>
          <Forms submissions={formSubmissions} />
        </Folded>
      )}
    </Page>
  );
}

function Steps({ overview, steps }: { overview: Api["CaseOverview"]; steps: Api["ChildStep"][] }): ReactElement {
  const canAgree = overview.case.operations.includes("createAction");
  const shown = ({ reason, furtherReasons }: Api["ChildStep"], index: number): ReactElement => (
    <Reason key={index} caseId={overview.id} reason={reason} sharing={furtherReasons} canAgree={canAgree} />
  );
  const notChecked = overview.notChecked ?? [];
  // The remaining steps, and some findings, appear under "What was not checked".
  const listed = steps.filter(({ needsAction, reason }) => needsAction || reason.list === "accepted");
  const notes = (overview.exceptions ?? [])
    .filter(({ step, finding }) => !step && !notChecked.some(({ clause }) => clause === finding.clauses[0]))
    .map(({ finding }) => finding);
  const hasNoStep = !steps.some(({ needsAction }) => needsAction);
  return (
    <section>
      <h2>What needs action</h2>
      {hasNoStep && (
        <p>
          {notChecked.length > 0
            ? `Nothing in what was checked. But ${count(notChecked.length, "rule was", "rules were")} not checked: see below.`
            : "Nothing is overdue or due soon."}
          {!!overview.tasks?.length && " The child has open tasks."}
        </p>
      )}
      {listed.map(shown)}
      <LaterDeadlines all={overview.laterDeadlines ?? []} />
      {notes.length > 0 && (
        <Folded title="Other notes" className="further">
          <Findings findings={notes} />
        </Folded>
      )}
    </section>
  );
}

function Forms({ submissions }: { submissions: Api["FormSubmissionView"][] }): ReactElement {
  const forms = usePolicy("forms", () => all((query) => api.GET("/forms", { params: { query } })));
  const titleOf = (form: string): string => forms.find(({ code }) => code === form)?.title ?? label("documents", form);
  return (
    <Table
      rows={submissions}
      empty=""
      columns={{
        Form: ({ id, form }) => <Link to={paths.submittedForm(id)}>{titleOf(form)}</Link>,
        "Filled in": ({ createdAt }) => day(createdAt),
      }}
    />
  );
}
