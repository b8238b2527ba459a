import type { ReactElement } from "react";
import { useSearchParams } from "react-router";
import { api, body } from "../../api/client";
import { can, council, me } from "../../api/council";
import { withQuery } from "../../api/query";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Download } from "../../components/Download";
import { Folded } from "../../components/Folded";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Summary } from "../../components/Summary";
import { Table } from "../../components/Table";
import { joined } from "../../format";
import { type Address, paths } from "../../paths";
import { Chart } from "./Chart";
import { basisOf, monthOf, valueOf } from "./words";

const MEANINGS: [figure: string, meaning: string][] = [
  [
    "No permanent home",
    "As on the weekly list, the child has waited this long for adopters, a parent or long-term carers. The plans of past years are not known, so no month reads a plan. A child in planned residential care therefore counts here, but not on the weekly list.",
  ],
  [
    "Years with one carer",
    "The child is five or older, and has lived with one foster carer for years, but the placement is not recorded as long-term. As on the weekly list, such a child is counted apart from those who wait.",
  ],
  [
    "Reached a permanent home",
    "The child moved to such a home, or left care for one. Each home counts once, so a child who is placed for adoption does not count again at the order.",
  ],
  ["Median wait", "Half of the children who reached a home had waited less than this, and half longer."],
  ["Reviews in time", "Of the statutory reviews that were due, those held by their due date. A missed one is late."],
  [
    "Plan by the second review",
    "Of the children whose second review came, those who had a plan for permanence by then. Files do not have earlier plans, so this begins with the first import.",
  ],
  ["Stability", "The two national measures, for the children in care on the last day of the month."],
];

/** The address of the trend that suits this user: the given team's, or else their own team's. */
export function trendAt(team = me.teams[0]): Address {
  return paths.trend({ team: can("cases.read") ? team : undefined });
}

/** The charts that show whether children reach a permanent home sooner than before. The page prints on one side of A4. */
export function Trend(): ReactElement {
  const team = useSearchParams()[0].get("team") ?? undefined;
  const { measures, cautions } = useRead("trend", () => body(api.GET("/trend", { params: { query: { team } } })));
  const groups = [...Map.groupBy(measures, ({ group }) => group)];
  return (
    <div className="trend">
      <Page title="Is drift falling?" caption={joined([council.name, team ? `Team: ${team}` : "all teams"], " · ")}>
        {cautions.length > 0 && <p className="cautions">{cautions.join(" ")}</p>}
        <div className="inline files">
          <button type="button" className="link" onClick={() => print()}>
            Print this page
          </button>
          <Download path={withQuery("/trend/table", { team })} mediaType="text/csv">
            Download the table (CSV)
          </Download>
          {team && <Link to={paths.trend()}>See the whole council</Link>}
          {me.teams
            .filter((own) => own !== team)
            .map((own) => (
              <Link key={own} to={trendAt(own)}>
                See team {own}
              </Link>
            ))}
        </div>
        {groups.map(([title, own]) => (
          <section key={title}>
            <h2>{title}</h2>
            <ul className="charts">
              {own.map((measure) => (
                <Chart key={measure.code} measure={measure} />
              ))}
            </ul>
          </section>
        ))}
        <p className="cautions">
          A gap in a line is a month without a number. A shaded band is the range where the records cannot tell for some
          children.
        </p>
        <Folded title="The figures of each month, as tables">
          {measures.map((measure) => (
            <Months key={measure.code} measure={measure} />
          ))}
        </Folded>
        <Folded title="What the figures mean">
          <Summary rows={MEANINGS} />
        </Folded>
      </Page>
    </div>
  );
}

function Months({ measure }: { measure: Api["TrendMeasure"] }): ReactElement {
  const text = (value: Api["TrendValue"]): string => joined([valueOf(measure, value), basisOf(value)], ", from ");
  return (
    <section>
      <h2>{measure.label}</h2>
      <Table
        rows={measure.values.toReversed()}
        empty=""
        columns={{ [measure.isOverTwelveMonths ? "Twelve months up to" : "End of"]: monthOf, Value: text }}
      />
    </section>
  );
}
