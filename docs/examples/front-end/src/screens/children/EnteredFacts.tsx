import type { ReactElement } from "react";
import { useId } from "../../api/read";
import type { Api } from "../../api/types";
import { Table } from "../../components/Table";
import { WayLink } from "../../components/WayLink";
import { day } from "../../format";
import { paths } from "../../paths";
import { ChangedBy, FactValue, useFactChanges, useFactTitle } from "./factChanges";

/** The facts that staff have entered. A wrong one can hide a delay, so each can be changed or taken back. */
export function EnteredFacts({ facts }: { facts: Api["CaseFactView"][] }): ReactElement {
  const caseId = useId();
  const to = paths.enterFact(caseId);
  const title = useFactTitle();
  const changes = useFactChanges();
  return (
    <Table
      rows={facts}
      empty=""
      columns={{
        Fact: ({ name }) => title(name),
        Answer: ({ name, value, note }) => (
          <>
            <FactValue name={name} value={value} />
            <span className="quiet typed">{note}</span>
          </>
        ),
        Entered: ({ name, recordedAt }) => (
          <>
            {day(recordedAt)}
            <span className="quiet">
              <ChangedBy change={changes.findLast((one) => one.name === name)?.change} />
            </span>
          </>
        ),
        Actions: ({ name, operations }) => (
          <>
            {operations.includes("putCaseFact") && (
              <WayLink way={{ to, name: "Change", choice: name }} about={title(name)} />
            )}{" "}
            {operations.includes("withdrawCaseFact") && (
              <WayLink way={{ to: paths.withdrawFact(caseId), name: "Take back", choice: name }} about={title(name)} />
            )}
          </>
        ),
      }}
    />
  );
}
