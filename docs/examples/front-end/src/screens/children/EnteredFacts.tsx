import type { ReactElement } from "react";
import { useFacts, useId } from "../../api/read";
import type { Api } from "../../api/types";
import { Table } from "../../components/Table";
import { WayLink } from "../../components/WayLink";
import { day, inWords } from "../../format";
import { Answers } from "../../forms/Answers";
import { isBlank, simplest } from "../../forms/schema";

/** The facts that staff have entered. A wrong one can hide a delay, so each can be changed or taken back. */
export function EnteredFacts({ facts }: { facts: Api["CaseFactView"][] }): ReactElement {
  const to = `/children/${useId()}/fact`;
  const described = new Map(useFacts().map((fact) => [fact.name, fact]));
  const title = (name: string): string => described.get(name)?.label ?? inWords(name);
  return (
    <Table
      rows={facts}
      empty=""
      columns={{
        Fact: ({ name }) => title(name),
        Answer: ({ name, value, note }) => (
          <>
            {isBlank(value) ? "None" : <Answers schema={simplest(described.get(name)?.schema ?? {})} value={value} />}
            <span className="quiet typed">{note}</span>
          </>
        ),
        Entered: ({ recordedAt }) => day(recordedAt),
        Actions: ({ name, operations }) => (
          <>
            {operations.includes("putCaseFact") && (
              <WayLink way={{ to, name: "Change", choice: name }} about={title(name)} />
            )}{" "}
            {operations.includes("withdrawCaseFact") && (
              <WayLink way={{ to: `${to}/withdraw`, name: "Take back", choice: name }} about={title(name)} />
            )}
          </>
        ),
      }}
    />
  );
}
