import type { ReactElement } from "react";
import { label } from "../../api/council";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { joined } from "../../format";
import { paths } from "../../paths";
import { idOf, type Section, useSections } from "./sections";

/** The council's trackers, with the number of children in each section. */
export function Trackers(): ReactElement {
  const sections = useSections();
  const divided = [...new Set(sections.filter((one) => one.section).map((one) => one.tracker))];
  const groups = divided.map((code) => sections.filter((one) => one.tracker === code));
  const undivided = sections.filter((one) => !one.section);
  return (
    <Page title="Trackers">
      <p className="narrow">The numbers are for the cases that you may see.</p>
      {groups.map((group) => (
        <section key={group[0]?.tracker}>
          <h2>{group[0]?.trackerTitle}</h2>
          <Sections heading="Section" rows={group} />
        </section>
      ))}
      {groups.length > 0 && undivided.length > 0 && <h2>Other trackers</h2>}
      {(groups.length === 0 || undivided.length > 0) && <Sections heading="Tracker" rows={undivided} />}
    </Page>
  );
}

function Sections({ heading, rows }: { heading: string; rows: Section[] }): ReactElement {
  return (
    <Table
      rows={rows}
      empty="The council's policy has no tracker."
      columns={{
        [heading]: (one) => (
          <>
            <Link to={paths.trackerMeeting(idOf(one))}>{one.title}</Link>
            <span className="quiet">{joined(one.lead.map((role) => label("roles", role)))}</span>
          </>
        ),
        Children: ({ entries }) => entries,
        ...(rows.some((one) => one.hasCondition) && {
          "No longer fit": ({ hasCondition, noLongerFitting }: Section) => hasCondition && noLongerFitting,
        }),
      }}
    />
  );
}
