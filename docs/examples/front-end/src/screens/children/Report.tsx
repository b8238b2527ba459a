import type { ReactElement, ReactNode } from "react";
import { api, body } from "../../api/client";
import { can, choices, label, me } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Findings } from "../../components/Findings";
import { Link } from "../../components/links";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { Summary } from "../../components/Summary";
import { WayLink } from "../../components/WayLink";
import { day, joined, nameOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { object, oneOf, text } from "../../forms/schema";
import { paths } from "../../paths";
import { wayToChallenge } from "../../steps";
import { StaffName } from "../work/StaffName";
import { canBeCorrected, ReportStatus, useReport } from "./reports";

const ENDINGS = { taken_back: "Taken back", sent_back: "Sent back", replaced: "Replaced" };

export function Report(): ReactElement {
  const report = useReport();
  const { id: reportId, acceptedUntil, withdrawal } = report;
  // An accepted delay needs no signature, although a report from an older version of the server can list missing ones.
  const isToSign = !acceptedUntil && !withdrawal;
  const signAs = isToSign ? report.signAs : [];
  const canWithdraw = report.operations.includes("withdrawExceptionReport");
  const back = paths.child(report.caseId);
  // An entry can name alternatives, joined by "|".
  const awaited = isToSign ? report.signOff.missing.flatMap((entry) => entry.split("|")) : [];
  const signatures = report.signatures.map(({ role, name, signedAt }) =>
    joined([label("roles", role), name, day(signedAt)]),
  );
  const schema = object<Api["ExceptionReportSign"]>(
    {
      role: { ...oneOf("Sign as", choices("roles", signAs)), default: signAs.length === 1 ? signAs[0] : undefined },
      name: me.roles.includes("panel_administrator") && text("Who signed, if you record it for them"),
    },
    ["role"],
  );

  async function save(answers: Api["ExceptionReportSign"], header: Guards): Promise<Saved> {
    await api.POST("/exception-reports/{reportId}/signatures", {
      params: { path: { reportId }, header },
      body: answers,
    });
    return { to: paths.exceptionReport(reportId), message: "The report is signed." };
  }

  return (
    <Page
      title={acceptedUntil ? "Accepted delay" : "Exception report"}
      caption={nameOf(report.child)}
      back={[back, nameOf(report.child)]}
    >
      <Summary
        rows={[
          ["Delay", prose(report.finding.message)],
          ["Written on", day(report.asOf)],
          [report.acceptedUntil ? "Accepted by" : "Written by", report.writtenByName],
          ["Reasons", report.reasons],
          ["Plan", report.plan],
          ["Status", <ReportStatus key="status" report={report} />],
          [
            ENDINGS[withdrawal?.kind ?? "replaced"],
            withdrawal && (
              <>
                {day(withdrawal.withdrawnOn)}: <StaffName userId={withdrawal.withdrawnBy} />
              </>
            ),
          ],
          ["Why", withdrawal?.reason],
          [
            "Instead",
            withdrawal?.replacementId && (
              <Link to={paths.exceptionReport(withdrawal.replacementId)}>Open the later report</Link>
            ),
          ],
          ["Signed by", signatures.join("\n")],
          ["Still to sign", awaited.map((role) => label("roles", role)).join("\n")],
        ]}
      />
      <Findings findings={report.findings} />
      <div className="govuk-button-group">
        <Button
          to={paths.correctReport(reportId)}
          when={canBeCorrected(report) && can("exceptions.write")}
          isMain={!!withdrawal}
        >
          Correct the report
        </Button>
        <Button to={paths.sendReportBack(reportId)} when={canWithdraw && can("exceptions.accept")}>
          Send the report back
        </Button>
        <Button to={paths.withdrawReport(reportId)} when={canWithdraw}>
          Take back the report
        </Button>
        {acceptedUntil && !withdrawal && !can("actions.write") && <Challenge report={report} />}
      </div>
      {signAs.length > 0 && (
        <Offered by={report} operation="signOffExceptionReport">
          <Form schema={schema} etag={report.etag} button="Sign the report" cancel={back} save={save} />
        </Offered>
      )}
    </Page>
  );
}

function Challenge({ report: { id, caseId } }: { report: Api["ExceptionReportView"] }): ReactNode {
  const { operations } = useRead("case", () => body(api.GET("/cases/{caseId}", { params: { path: { caseId } } })));
  return operations.includes("createAction") && <WayLink way={wayToChallenge(caseId, id)} />;
}
