import type { ReactElement } from "react";
import { useFacts } from "../api/read";
import { inWords } from "../format";
import { Answers } from "../forms/Answers";
import { simplest } from "../forms/schema";

/** The answers that the policy asked for with a decision. */
function SentFacts({ facts }: { facts: Record<string, unknown> }): ReactElement {
  const described = new Map(useFacts().map((fact) => [fact.name, fact]));
  return (
    <>
      {Object.entries(facts).map(([name, value]) => (
        <div key={name} className="inline">
          {described.get(name)?.label ?? inWords(name)}:
          <Answers schema={simplest(described.get(name)?.schema ?? {})} value={value} />
        </div>
      ))}
    </>
  );
}

/** The same answers as a row for `Summary`, which leaves the row out if there are none. */
export function sentFactsRow(facts: Record<string, unknown> | null | undefined): [string, ReactElement | false] {
  return ["Also recorded", !!facts && Object.keys(facts).length > 0 && <SentFacts facts={facts} />];
}
