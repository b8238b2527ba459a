import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { can } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { agreed } from "../../components/ChildRows";
import { DataDay } from "../../components/DataDay";
import { Folded } from "../../components/Folded";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { Summary } from "../../components/Summary";
import { Table } from "../../components/Table";
import { ageOf, day, joined, nameOf } from "../../format";
import { type Filters, paths } from "../../paths";
import { trendAt } from "../trend/Trend";
import { listAt, useFigures, useFilters, workerName } from "./filters";
import { Teams } from "./Teams";
import { WeeklyFiles } from "./WeeklyFiles";

/** How many children are named, as on the first sheet of the printed weekly page. */
const NAMED = 5;
const NEWS_BY_NAME: Api["ChangeKind"][] = ["home_lost", "matched"];

const MEANINGS: [figure: string, meaning: string][] = [
  [
    "No permanent home",
    "The child's home is not meant to last yet. It does not follow the stages: a child who lives with long-term carers has a home, also while an order or a match is awaited.",
  ],
  ["Waiting too long", "The whole wait for a home, or one step of it, is longer than good practice allows."],
  ["Overdue", "A time limit of the law or of the council's policy has run out. A child with several counts once."],
  ["With a breach of law", "Those overdue children whose limit is the law's. Accepted delays are not counted."],
  ["With a question", "The record probably has a gap, such as years with one carer and no long-term code."],
  ["Newly overdue", "The child has an overdue matter that they did not have a week ago. They may have had another."],
];

interface Part {
  figures: Api["WeeklyFigures"];
  filters: Filters;
}

/** A manager's first screen: the first sheet of the weekly page, in which each number leads to its children. */
export function Overview(): ReactElement {
  const { team } = useFilters();
  const part = { figures: useFigures(team), filters: { team } };
  const { asOf, knownTo, cautions, figures, overdue } = part.figures;
  return (
    <Page
      title="How the children are doing"
      caption={joined([team && `Team: ${team.join(", ")}`, day(asOf), knownTo && `data up to ${day(knownTo)}`], " · ")}
      back={team && [paths.overview(), "All teams"]}
    >
      {cautions.length > 0 ? (
        <p className="govuk-inset-text">{cautions.join(" ")}</p>
      ) : (
        <DataDay asOf={asOf} knownTo={knownTo} />
      )}
      <ul className="figures">
        {figures.toSpliced(3, 0, overdue).map(({ list, label, children, earlier }) => (
          <li key={list}>
            <Link to={listAt(list, { team })}>
              <strong>{children}</strong> {label}
            </Link>
            {earlier !== null && <span className="quiet">Last week: {earlier}</span>}
          </li>
        ))}
      </ul>
      <div className="inline">
        <Link className="govuk-button" to={listAt("overdue", { team })}>
          Open the list for the meeting
        </Link>
        {can("reports.read") && <Link to={trendAt(team?.[0])}>See the trend over three years</Link>}
        <Link to={paths.allTasks({ show: "agreed", team })}>See the agreed actions</Link>
        {!team && <Link to={paths.setAside()}>See which rules are set aside</Link>}
      </div>
      <WeeklyFiles filters={{ team }} list={["overdue", "the overdue list"]} />
      <List name="Overview">
        <div className="halves">
          <News {...part} />
          <Stages {...part} />
        </div>
        <Breaches {...part} />
      </List>
      <Teams teams={part.figures.teams} />
      <Folded title="What the figures mean">
        <Summary rows={MEANINGS} />
      </Folded>
    </Page>
  );
}

function News({ figures: { since, changes }, filters: { team } }: Part): ReactElement {
  const named = useRead("news", () =>
    body(api.GET("/weekly-changes", { params: { query: { team, kind: NEWS_BY_NAME, limit: 2 * NAMED } } })),
  ).items;
  const isNamed = ({ kind }: Api["ChangeCount"]): boolean => NEWS_BY_NAME.includes(kind);
  const link = ({ kind, label, children }: Api["ChangeCount"]): ReactElement => (
    <Link key={kind} to={paths.changes({ kind, team })}>
      {label}: {children}
    </Link>
  );
  return (
    <section>
      <h2>Since {day(since)}</h2>
      {!changes && <p>There were no records a week ago, so there is nothing to compare with yet.</p>}
      {changes?.length === 0 && <p>Nothing has changed.</p>}
      {changes?.filter(isNamed).map((change) => (
        <p key={change.kind}>
          <strong>{link(change)}</strong>
          {named
            .filter(({ kind }) => kind === change.kind)
            .map((child) => (
              <span className="quiet" key={child.caseId}>
                <Link to={paths.child(child.caseId)}>{nameOf(child)}</Link> ({joined([workerName(child), child.team])})
              </span>
            ))}
        </p>
      ))}
      <p className="inline">{changes?.filter((change) => !isNamed(change)).map(link)}</p>
      {!!changes?.length && (
        <p>
          <Link to={paths.changes({ team })}>See each change and its reason</Link>
        </p>
      )}
    </section>
  );
}

function Stages({ figures, filters }: Part): ReactElement {
  const stages = figures.stages.filter(({ children }) => children > 0);
  const largest = Math.max(...stages.map(({ children }) => children));
  return (
    <section>
      <h2>Children in care, by stage</h2>
      {stages.length === 0 && <p>No child is in care.</p>}
      <ul className="bars">
        {stages.map(({ stage, label, children }) => (
          <li key={stage}>
            <Link to={listAt("in_care", { ...filters, stage: [stage] })}>{label}</Link>
            <span>
              <span className="bar" style={{ width: `${(80 * children) / largest}%` }} /> {children}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Breaches({ figures: { breaches, acceptedBreaches }, filters }: Part): ReactElement {
  const gravest = useRead("breaches", () =>
    body(api.GET("/overdue-children", { params: { query: { ...filters, list: "breaches", limit: NAMED } } })),
  );
  const [certain, inDoubt] = [
    breaches.filter((it) => it.list !== "questions"),
    breaches.filter((it) => it.list === "questions"),
  ];
  const link = ({ list, matter, label, children }: Api["BreachCount"]): ReactElement => (
    <Link key={label + matter} to={listAt(list, filters, matter)}>
      {label}: {children}
    </Link>
  );
  return (
    <section>
      <h2>Breaches of the law</h2>
      <p className="inline">{certain.map(link)}</p>
      {inDoubt.length > 0 && (
        <p className="inline">
          <strong>Counted as a question:</strong> {inDoubt.map(link)}
        </p>
      )}
      {acceptedBreaches.length > 0 && (
        <p className="inline">
          <strong className="late">Accepted for now, but still unlawful:</strong> {acceptedBreaches.map(link)}
        </p>
      )}
      <Table
        rows={gravest.items}
        empty="No legal duty is known to be overdue, apart from any accepted delays."
        idOf={({ caseId }) => caseId}
        columns={{
          "Gravest first": (row) => (
            <>
              <Link to={paths.child(row.caseId)}>{nameOf(row)}</Link>
              {row.age !== null && `, ${ageOf(row)}`}
              <span className="quiet">{joined([workerName(row), row.team])}</span>
            </>
          ),
          Breach: ({ reason: { title, overdueFor } }) => (
            <>
              <span className="late">{title}</span>
              {overdueFor && `, for ${overdueFor}`}
            </>
          ),
          Agreed: (row) => (row.agreed || row.agreedAndDone.length > 0 ? agreed(row) : "Nothing yet"),
        }}
      />
      {gravest.nextCursor && (
        <p>
          <Link to={listAt("breaches", filters)}>See all {gravest.summary.breaches} children with a breach</Link>
        </p>
      )}
    </section>
  );
}
