import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, useOverview } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { prose } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { object } from "../../forms/schema";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";
import { canBeCorrected, QUESTIONS } from "./reports";

/** An overdue step, or a long wait. */
type Delay = Api["Finding"] | NonNullable<Api["CaseOverview"]["otherReasons"]>[number];

const SCHEMA = object<Api["ExceptionReportCreate"]>(QUESTIONS, ["reasons", "plan"]);

export function WriteReport(): ReactElement {
  const caseId = useId();
  const { exceptions, otherReasons, exceptionReports } = useOverview();
  const sentBack = (exceptionReports ?? []).filter((report) => report.withdrawal && canBeCorrected(report));
  const overdue = (exceptions ?? [])
    .filter(({ operations }) => operations.includes("createExceptionReport"))
    .map(({ finding }) => finding);
  const waits = (otherReasons ?? []).filter(({ step }) => step?.canAcceptDelay || step?.kind === "accept_delay");
  const findings: Delay[] = [...overdue, ...waits].filter(({ certainty }) => certainty !== "cannot_be_known");
  // The clause tells apart findings that have one code.
  const keyOf = (finding: Delay): string =>
    findings.find(({ code }) => code === finding.code) === finding
      ? finding.code
      : `${finding.code}/${finding.clauses[0]}`;

  function form(finding: Delay): ReactElement {
    async function save(answers: Api["ExceptionReportCreate"], header: Guards): Promise<Saved> {
      const report: Api["ExceptionReportCreate"] = { ...answers, code: finding.code, clause: finding.clauses[0] };
      const { id } = await body(
        api.POST("/cases/{caseId}/exception-reports", { params: { path: { caseId }, header }, body: report }),
      );
      return { to: paths.exceptionReport(id), message: "The report is saved." };
    }
    return <Form key="report" schema={SCHEMA} button="Save the report" cancel={paths.child(caseId)} save={save} />;
  }

  return (
    <ChildPage title="Write an exception report" operation="createExceptionReport">
      {sentBack.map(({ id, withdrawal }) => (
        <p className="govuk-inset-text narrow" key={id}>
          <Link to={paths.correctReport(id)}>Correct the report that was sent back</Link>
          <span className="quiet typed">{withdrawal?.reason}</span>
        </p>
      ))}
      <Choice
        title="Which delay?"
        choices={findings.map((one) => [keyOf(one), prose(one.message)])}
        empty="The child has no delay to explain."
      >
        {(key) =>
          findings
            .filter((one) => keyOf(one) === key)
            .slice(0, 1)
            .map(form)
        }
      </Choice>
    </ChildPage>
  );
}
