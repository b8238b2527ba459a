import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { choices, label, me } from "../../api/council";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Findings } from "../../components/Findings";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { Summary } from "../../components/Summary";
import { Tag } from "../../components/Tag";
import { day, joined, nameOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { object, oneOf, text } from "../../forms/schema";

export function Report(): ReactElement {
  const reportId = useId();
  const report = useRead("report", () =>
    body(api.GET("/exception-reports/{reportId}", { params: { path: { reportId } } })),
  );
  const { signAs } = report;
  const back = `/children/${report.caseId}`;
  // An entry can name alternatives, joined by "|".
  const awaited = report.signOff.missing.flatMap((entry) => entry.split("|"));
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
    return { to: `/exception-reports/${reportId}`, message: "The report is signed." };
  }

  return (
    <Page title="Exception report" caption={nameOf(report.child)} back={[back, nameOf(report.child)]}>
      <Summary
        rows={[
          ["Delay", prose(report.finding.message)],
          ["Written on", day(report.asOf)],
          [report.acceptedUntil ? "Accepted by" : "Written by", report.writtenByName],
          ["Reasons", report.reasons],
          ["Plan", report.plan],
          ["Delay accepted until", day(report.acceptedUntil)],
          ["Status", <Tag key="status" status={report.status} />],
          ["Signed by", signatures.join("\n")],
          ["Still to sign", awaited.map((role) => label("roles", role)).join("\n")],
        ]}
      />
      <Findings findings={report.findings} />
      {signAs.length > 0 && (
        <Offered by={report} operation="signOffExceptionReport">
          <Form schema={schema} etag={report.etag} button="Sign the report" cancel={back} save={save} />
        </Offered>
      )}
    </Page>
  );
}
