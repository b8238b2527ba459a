import { type ReactElement, useState } from "react";
import { Link } from "react-router";
import { all, api } from "../../api/client";
import { can } from "../../api/council";
import { withQuery } from "../../api/files";
import { usePolicy } from "../../api/read";
import type { Api } from "../../api/types";
import { Download } from "../../components/Download";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { WeeklyFiles } from "./WeeklyFiles";

type Report = Pick<Api["ReportDefinition"], "code" | "title">;

/** Every council has this report, although its policy does not list it. */
const ACTIVITY: Report = { code: "panel_activity", title: "Panel activity" };

interface Period {
  periodFrom?: string;
  periodTo?: string;
}

export function useReports(): Api["ReportDefinition"][] {
  return usePolicy("reports", () => all((query) => api.GET("/reports", { params: { query } })));
}

export function Reports(): ReactElement {
  const [period, setPeriod] = useState<Period>({});
  const listed = useReports();
  const field = (name: keyof Period, title: string): ReactElement => (
    <div>
      <label className="govuk-label" htmlFor={name}>
        {title}
      </label>
      <input
        className="govuk-input govuk-input--width-10"
        id={name}
        type="date"
        value={period[name] ?? ""}
        onChange={(event) => setPeriod({ ...period, [name]: event.target.value })}
      />
    </div>
  );
  return (
    <Page title="Reports">
      <p>
        <Link to="/set-aside">See which rules are set aside</Link>
      </p>
      {can("exceptions.read") && (
        <>
          <h2>This week</h2>
          <WeeklyFiles filters={{}} list={["overdue", "the overdue list"]} />
          <h2>Figures for a period</h2>
        </>
      )}
      <p>Without dates, each report covers its usual period up to today.</p>
      <div className="filters">
        {field("periodFrom", "First day (optional)")}
        {field("periodTo", "Last day (optional)")}
      </div>
      <ReportRows
        reports={listed.some(({ code }) => code === ACTIVITY.code) ? listed : [...listed, ACTIVITY]}
        period={period}
      />
    </Page>
  );
}

export function ReportRows({ reports, period }: { reports: Report[]; period: Period }): ReactElement {
  const file = ({ code, title }: Report, part: string, format: string, mediaType?: string): ReactElement => (
    <Download path={withQuery(`/reports/${code}/${part}`, { ...period })} name={code} mediaType={mediaType}>
      {format}
      <span className="govuk-visually-hidden">: {title}</span>
    </Download>
  );
  return (
    <Table
      rows={reports}
      empty=""
      columns={{
        Report: ({ title }) => title,
        "To print": (report) => file(report, "page", "PDF"),
        "For a spreadsheet": (report) => file(report, "table", "CSV", "text/csv"),
      }}
    />
  );
}
