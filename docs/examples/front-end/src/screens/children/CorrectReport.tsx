import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { can } from "../../api/council";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { nameOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, date, object } from "../../forms/schema";
import { paths } from "../../paths";
import { canBeCorrected, QUESTIONS, useReport } from "./reports";

type Answers = Api["ExceptionReportCreate"];

export function CorrectReport(): ReactElement {
  const report = useReport();
  const { id, caseId, code, clauses, reasons, plan, acceptedUntil, withdrawal } = report;
  const back = paths.exceptionReport(id);
  const accepts = !!acceptedUntil && can("exceptions.accept");
  const schema = object<Answers>(
    { ...QUESTIONS, acceptedUntil: accepts && date("Accept the delay until") },
    accepts ? ["reasons", "plan", "acceptedUntil"] : ["reasons", "plan"],
  );

  async function save(answers: Answers, header: Guards): Promise<Saved> {
    const correction = { ...answers, code, clause: clauses[0], corrects: id };
    const created = await body(
      api.POST("/cases/{caseId}/exception-reports", { params: { path: { caseId }, header }, body: correction }),
    );
    const next = created.status === "awaiting_signatures" ? " It now has to be signed." : "";
    return { to: paths.exceptionReport(created.id), message: `The report is corrected.${next}` };
  }

  return (
    <Page title="Correct the report" caption={nameOf(report.child)} back={[back, "Exception report"]}>
      {canBeCorrected(report) ? (
        <>
          <div className="govuk-inset-text narrow">
            <p>{prose(report.finding.message)}</p>
            {withdrawal && <p className="typed">Why it was sent back: {withdrawal.reason}</p>}
            {report.signatures.length > 0 && <p>Those who have signed it must sign again.</p>}
            {acceptedUntil && !accepts && <p>Only a manager can accept a delay, so the child will be on the list.</p>}
          </div>
          <Form
            schema={schema}
            stored={answersOf(schema, { reasons, plan, acceptedUntil })}
            button="Save the correction"
            cancel={back}
            save={save}
          />
        </>
      ) : (
        <Offered by={report} operation="withdrawExceptionReport">
          {null}
        </Offered>
      )}
    </Page>
  );
}
