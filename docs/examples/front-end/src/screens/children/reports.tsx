// What the screens about an exception report share.
import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Tag } from "../../components/Tag";
import { day } from "../../format";
import { longText } from "../../forms/schema";

type Report = Api["ExceptionReportView"];

export const QUESTIONS = {
  reasons: longText("Why is there a delay?"),
  plan: longText("What will be done, and by when?"),
};

export function useReport(): Report {
  const reportId = useId();
  return useRead("report", () => body(api.GET("/exception-reports/{reportId}", { params: { path: { reportId } } })));
}

export function canBeCorrected({ operations, withdrawal }: Report): boolean {
  return withdrawal
    ? withdrawal.kind === "sent_back" && !withdrawal.replacementId
    : operations.includes("withdrawExceptionReport");
}

export function ReportStatus({ report: { status, acceptedUntil, withdrawal } }: { report: Report }): ReactElement {
  if (withdrawal) return <Tag status={withdrawal.replacementId ? "replaced" : withdrawal.kind} />;
  return acceptedUntil ? <>Delay accepted until {day(acceptedUntil)}</> : <Tag status={status} />;
}
