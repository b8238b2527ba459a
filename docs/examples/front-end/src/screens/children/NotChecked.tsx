import type { ReactElement, ReactNode } from "react";
import type { Api } from "../../api/types";
import { Folded } from "../../components/Folded";
import { WayLink } from "../../components/WayLink";
import { prose } from "../../format";
import { waysOfStep } from "../../steps";

type One = Api["NotChecked"];

/** The causes whose rules are collapsed. `not_started` stays visible, because such a time limit can hide a present delay. */
const FOLDED = {
  not_in_records: "The records do not show it",
  in_case_system: "Only your case system can show it",
  before_first_day: "Due before staff began to record steps here",
} satisfies Record<Exclude<One["cause"], "not_started">, string>;

const titleOf = ({ cause }: One): string =>
  cause === "not_started" ? "" : ((FOLDED as Record<string, string>)[cause] ?? FOLDED.not_in_records);

/** Lists the rules that apply to the child but could not be checked, and what must be recorded for each to be checked. */
export function NotChecked({ caseId, all }: { caseId: string; all: One[] }): ReactNode {
  if (all.length === 0) return null;
  const shown = (one: One, index: number): ReactElement => <Rule key={index} caseId={caseId} one={one} />;
  return (
    <section>
      <h2>What was not checked</h2>
      <p className="quiet">These rules apply to the child, but give no reminder and put the child on no list.</p>
      {[...Map.groupBy(all, titleOf)].map(([title, own]) =>
        title ? (
          <Folded key={title} title={`${title} (${own.length})`} className="further">
            {title === FOLDED.before_first_day && <p>No one has to record these. If one was never done, do it now.</p>}
            {own.map(shown)}
          </Folded>
        ) : (
          own.map(shown)
        ),
      )}
    </section>
  );
}

function Rule({ caseId, one: { says, why, step } }: { caseId: string; one: One }): ReactElement {
  const ways = step ? waysOfStep(step, caseId) : [];
  return (
    <div className="reason">
      <p>{says}</p>
      <p className="quiet">
        {prose(why)} {ways.length === 0 && step && prose(step.text)}
      </p>
      <div className="inline">
        {ways.map((way) => (
          <WayLink key={way.name} way={way} />
        ))}
      </div>
    </div>
  );
}
