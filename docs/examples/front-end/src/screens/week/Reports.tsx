import { type ReactElement, type SyntheticEvent, useState } from "react";
import { useSearchParams } from "react-router";
import { all, api, body } from "../../api/client";
import { can, me } from "../../api/council";
import { withQuery } from "../../api/query";
import { usePolicy, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Download } from "../../components/Download";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { day } from "../../format";
import { paths } from "../../paths";
import { trendAt } from "../trend/Trend";
import { WeeklyFiles } from "./WeeklyFiles";

type Report = Pick<Api["ReportDefinition"], "code" | "title"> & Partial<Api["ReportDefinition"]>;

/** Every council has this report, although its policy does not list it. */
const ACTIVITY: Report = { code: "panel_activity", title: "Panel activity" };

type DateName = "periodFrom" | "periodTo";

type Question = Partial<Record<DateName | "team", string>>;

const reach = me.permissions.find(({ permission }) => permission === "cases.read")?.cases ?? [];
const seesAll = reach.includes("all");
const ownTeams = reach.includes("team") ? me.teams : [];

/** The filter to begin with: a manager's own team, because they get exact figures for it, and rounded ones for the council. */
const FIRST: Question = { team: seesAll ? undefined : ownTeams[0] };

export function useReports(): Api["ReportDefinition"][] {
  return usePolicy("reports", () => all((query) => api.GET("/reports", { params: { query } })));
}

function useTeams(): string[] {
  return useRead("teams", async () => {
    if (!seesAll || !can("exceptions.read")) return ownTeams;
    const { teams } = await body(api.GET("/weekly-figures"));
    return teams.flatMap(({ team }) => team ?? []);
  });
}

/** Says which periods the user can have, and how exact the numbers are. */
function advice({ team }: Question): string {
  if (team) {
    return "A team's report counts the children who are allocated to it today. It omits sealed and restricted cases.";
  }
  if (seesAll) return "The council's report counts every child.";
  if (can("reports.monthly") && reach.length === 0) {
    return "Choose whole months. Numbers from 1 to 4 are hidden, and those of more than one month are rounded.";
  }
  return "For the whole council, choose whole quarters. Numbers are rounded, and those from 1 to 4 are hidden.";
}

export function Reports(): ReactElement {
  const [search] = useSearchParams();
  const [question, setQuestion] = useState<Question>({ team: search.get("team") ?? FIRST.team });
  const [unfinished, setUnfinished] = useState<Partial<Record<DateName, boolean>>>({});
  const listed = useReports();
  const teams = useTeams();

  function field(name: DateName, title: string): ReactElement {
    // A date that is half typed has no value, and fires no change.
    function read({ currentTarget: { value, validity } }: SyntheticEvent<HTMLInputElement>): void {
      setQuestion({ ...question, [name]: value });
      setUnfinished({ ...unfinished, [name]: validity.badInput });
    }
    return (
      <div>
        <label className="govuk-label" htmlFor={name}>
          {title}
        </label>
        <input
          className="govuk-input govuk-input--width-10"
          id={name}
          type="date"
          onChange={read}
          onKeyUp={read}
          onBlur={read}
        />
      </div>
    );
  }

  return (
    <Page title="Reports">
      <p className="inline">
        <Link to={trendAt()}>See the trend over three years</Link>
        <Link to={paths.setAside()}>See which rules are set aside</Link>
      </p>
      {can("exceptions.read") && (
        <>
          <h2>This week</h2>
          <WeeklyFiles filters={{}} list={["overdue", "the overdue list"]} />
          <h2>Figures for a period</h2>
        </>
      )}
      <div className="filters">
        {teams.length > 0 && (
          <div>
            <label className="govuk-label" htmlFor="team">
              Team
            </label>
            <select
              className="govuk-select"
              id="team"
              value={question.team ?? ""}
              onChange={(event) => setQuestion({ ...question, team: event.target.value })}
            >
              <option value="">The whole council</option>
              {teams.map((team) => (
                <option key={team}>{team}</option>
              ))}
            </select>
          </div>
        )}
        {field("periodFrom", "First day (optional)")}
        {field("periodTo", "Last day (optional)")}
      </div>
      <p>{advice(question)}</p>
      {Object.values(unfinished).some(Boolean) ? (
        <p className="govuk-error-message" role="alert">
          Complete the date, or clear it.
        </p>
      ) : (
        <ReportRows
          reports={listed.some(({ code }) => code === ACTIVITY.code) ? listed : [...listed, ACTIVITY]}
          question={question}
        />
      )}
    </Page>
  );
}

export function ReportRows({ reports, question = FIRST }: { reports: Report[]; question?: Question }): ReactElement {
  const { team, periodFrom, periodTo } = question;
  // For other users the server chooses the last whole month or quarter.
  const isExact = seesAll || Boolean(team);
  const lastDay = ({ usualPeriodTo }: Report): string | undefined =>
    periodTo || (isExact && !periodFrom && usualPeriodTo) || undefined;

  function file(report: Report, part: string, name: string, mediaType?: string): ReactElement {
    const path = withQuery(`/reports/${report.code}/${part}`, { team, periodFrom, periodTo: lastDay(report) });
    // The key resets the download's error when the team or the period changes.
    return (
      <Download key={path} path={path} mediaType={mediaType}>
        {name}
        <span className="govuk-visually-hidden">: {report.title}</span>
      </Download>
    );
  }

  function period(report: Report): string {
    const last = day(lastDay(report)) || (isExact ? "today" : "the last whole month or quarter");
    return `${periodFrom ? `From ${day(periodFrom)}` : "Its usual period"}, up to ${last}`;
  }

  return (
    <Table
      rows={reports}
      empty=""
      columns={{
        Report: (report) => (
          <>
            {report.title}
            <span className="quiet">{period(report)}</span>
            {report.reasonFact && isExact && can("cases.write") && (
              <Link to={paths.undecidedReasons({ team })}>See the children, and give the reasons</Link>
            )}
          </>
        ),
        "To print": (report) => file(report, "page", "PDF"),
        "For a spreadsheet": (report) => (
          <span className="inline">
            {file(report, "table", "Figures (CSV)", "text/csv")}
            {reach.length > 0 && file(report, "children", "Children (CSV)", "text/csv")}
          </span>
        ),
      }}
    />
  );
}
