import type { ReactElement } from "react";
import { api } from "../../api/client";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { joined, nameOf } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { useReport } from "./reports";

type Answers = Api["ExceptionReportWithdraw"];

export function WithdrawReport({ sendBack = false }: { sendBack?: boolean }): ReactElement {
  const report = useReport();
  const to = paths.exceptionReport(report.id);
  const [title, question, message] = sendBack
    ? ["Send the report back", "What has to be corrected?", "The report is sent back. Its writer has a task."]
    : ["Take back the report", "Why is it taken back?", "The report is taken back."];
  const effects = [
    "The report stays on the child's record, but no longer counts.",
    report.signatures.length > 0 && "Nor do its signatures.",
    report.acceptedUntil && "The acceptance ends at once, so the child is on the list for this delay again.",
    sendBack && `${report.writtenByName ?? "The child's social worker"} gets the task to correct it within a week.`,
  ];

  async function save(answers: Answers, header: Guards): Promise<Saved> {
    const params = { path: { reportId: report.id }, header };
    await api.POST("/exception-reports/{reportId}/withdrawal", { params, body: { ...answers, sendBack } });
    return { to, message };
  }

  return (
    <Page title={title} caption={nameOf(report.child)} back={[to, "Exception report"]}>
      <Offered by={report} operation="withdrawExceptionReport">
        <p className="narrow">{joined(effects, " ")}</p>
        <Form
          schema={object<Answers>({ reason: longText(question) }, ["reason"])}
          etag={report.etag}
          button={title}
          cancel={to}
          save={save}
        />
      </Offered>
    </Page>
  );
}
