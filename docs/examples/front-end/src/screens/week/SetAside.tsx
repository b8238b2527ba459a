import { type FormEvent, type ReactElement, useState } from "react";
import { useSearchParams } from "react-router";
import { api, body } from "../../api/client";
import { can } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Link, useNavigate } from "../../components/links";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { day, joined } from "../../format";
import { paths } from "../../paths";

const SOURCES: Partial<Record<Api["SetAsideClause"]["basis"], string>> = {
  law: "The law",
  policy: "Council's policy",
  practice: "Warning of a long wait",
};

interface Period {
  periodFrom?: string;
  periodTo?: string;
}

/** Shows the owner of the policy which rules staff most often set aside, by accepting a delay or dropping a task. */
export function SetAside(): ReactElement {
  const [search] = useSearchParams();
  const period: Period = {
    periodFrom: search.get("periodFrom") ?? undefined,
    periodTo: search.get("periodTo") ?? undefined,
  };
  const { asOf, setAside, rounded } = useRead("summary", () =>
    body(api.GET("/exceptions/summary", { params: { query: period } })),
  );
  const hasPeriod = Boolean(period.periodFrom ?? period.periodTo);
  const canOpen = can("exceptions.read") && can("panel.read");
  const days = `${period.periodFrom ? `${day(period.periodFrom)} to` : "Up to"} ${day(period.periodTo ?? asOf)}`;
  return (
    <Page title="Rules that are set aside" caption={hasPeriod ? days : `In force on ${day(asOf)}`}>
      <p className="narrow">
        Staff set a rule aside when they accept a delay or drop a task. If that happens often, the rule may not fit your
        children.{" "}
        {rounded
          ? "The numbers are rounded up, so that no child can be recognised."
          : `The numbers are for the ${hasPeriod ? "open and closed" : "open"} cases that you may see.`}
      </p>
      <p className="narrow">
        A period has all that was accepted or dropped in it, also if the acceptance has run out since.
      </p>
      <PeriodForm period={period} today={asOf} isRounded={rounded} />
      <Table
        rows={setAside}
        empty={hasPeriod ? "No rule was set aside in this period." : "No rule is set aside."}
        columns={{
          Rule: ({ clause, says, basis }) => (
            <>
              {says}
              <span className="quiet">{joined([SOURCES[basis], clause])}</span>
            </>
          ),
          "Delays accepted": ({ accepted }) => accepted,
          "Tasks dropped": ({ clause, dropped, tasks }) => (
            <>
              {dropped}
              {tasks.map((task) => (
                <span className="quiet" key={task.code}>
                  {canOpen && !hasPeriod ? (
                    <Link to={paths.allTasks({ show: "dropped", clause, code: task.code })}>
                      {task.label}: {task.dropped}
                    </Link>
                  ) : (
                    `${task.label}: ${task.dropped}`
                  )}
                </span>
              ))}
            </>
          ),
          "Delays not accepted today": ({ overdue }) => overdue,
        }}
      />
      {canOpen && (
        <p>
          <Link to={paths.allTasks({ show: "dropped" })}>See all dropped tasks</Link>
        </p>
      )}
    </Page>
  );
}

/** The first days of the last three years' quarters. A period of rounded numbers must begin on one of them. */
function quarterStarts(today: string): string[] {
  const date = new Date(today);
  const month = date.getUTCMonth() - (date.getUTCMonth() % 3);
  return Array.from({ length: 12 }, (_, back) =>
    new Date(Date.UTC(date.getUTCFullYear(), month - 3 * back)).toISOString().slice(0, 10),
  );
}

interface FormProps {
  period: Period;
  today: string;
  isRounded: boolean;
}

function PeriodForm({ period, today, isRounded }: FormProps): ReactElement {
  const navigate = useNavigate();
  const [chosen, setChosen] = useState(period);

  function apply(event: FormEvent): void {
    event.preventDefault();
    void navigate(paths.setAside({ ...chosen, periodTo: chosen.periodTo || today }));
  }

  const field = (name: keyof Period, title: string, max: string, min?: string): ReactElement => (
    <div>
      <label className="govuk-label" htmlFor={name}>
        {title}
      </label>
      <input
        className="govuk-input govuk-input--width-10"
        id={name}
        type="date"
        min={min}
        max={max}
        value={chosen[name] ?? ""}
        onChange={(event) => setChosen({ ...chosen, [name]: event.target.value })}
      />
    </div>
  );
  return (
    <form className="filters" aria-label="Period" onSubmit={apply}>
      {!isRounded ? (
        field("periodFrom", "First day (optional)", chosen.periodTo || today)
      ) : (
        <div>
          <label className="govuk-label" htmlFor="periodFrom">
            First day
          </label>
          <select
            className="govuk-select"
            id="periodFrom"
            value={chosen.periodFrom ?? ""}
            onChange={(event) => setChosen({ ...chosen, periodFrom: event.target.value })}
          >
            <option value="">From the beginning</option>
            {quarterStarts(today).map((start) => (
              <option key={start} value={start}>
                {day(start)}
              </option>
            ))}
          </select>
        </div>
      )}
      {field("periodTo", "Last day (optional)", today, chosen.periodFrom)}
      <div className="inline">
        <button className="govuk-button">Show the period</button>
        {(period.periodFrom ?? period.periodTo) && <Link to={paths.setAside()}>Show what is in force today</Link>}
      </div>
    </form>
  );
}
