// Who entered, changed or took back each fact of a child, from the log of the case's changes.
import type { ReactNode } from "react";
import { all, api } from "../../api/client";
import { can } from "../../api/council";
import { useFacts, useId, useRead } from "../../api/read";
import { nullOn } from "../../api/refusal";
import type { Api } from "../../api/types";
import { inWords } from "../../format";
import { Answers } from "../../forms/Answers";
import { isBlank, simplest, type Values } from "../../forms/schema";
import { StaffName } from "../work/StaffName";

/** A change, with the fact as it was afterwards. */
export interface FactChange {
  change: Api["CaseChangeView"];
  name: string;
  value: unknown;
  isTakenBack: boolean;
}

/** The changes of the child's facts, oldest first. The list is empty if the user may not read a sealed case's history. */
export function useFactChanges(): FactChange[] {
  const path = { caseId: useId() };
  const log = useRead("changes", () =>
    all((query) => api.GET("/cases/{caseId}/history", { params: { path, query } })).catch(nullOn(403)),
  );
  const facts = new Map<string | null, Values>();
  const changes = (log ?? []).filter(({ subjectKind }) => subjectKind === "case_fact").toReversed();
  return changes.flatMap((change) => {
    const fact = facts.get(change.subjectId) ?? {};
    facts.set(change.subjectId, fact);
    for (const { pointer, after } of change.differences) fact[pointer] = after;
    if (typeof fact["/name"] !== "string") return [];
    // The history has the fact's name in snake case, and the rest of the API in camel case.
    const name = fact["/name"].replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase());
    // The history splits a value with several parts into pointers below /value/.
    const hasParts = Object.keys(fact).some((pointer) => pointer.startsWith("/value/"));
    return {
      change,
      name,
      value: hasParts ? undefined : (fact["/value"] ?? null),
      isTakenBack: !!fact["/withdrawnOn"],
    };
  });
}

export function useFactTitle(): (name: string) => string {
  const facts = useFacts();
  return (name) => facts.find((fact) => fact.name === name)?.label ?? inWords(name);
}

export function FactValue({ name, value }: { name: string; value: unknown }): ReactNode {
  const schema = useFacts().find((fact) => fact.name === name)?.schema;
  if (value === undefined) return null;
  return isBlank(value) ? "None" : <Answers schema={simplest(schema ?? {})} value={value} />;
}

export function ChangedBy({ change }: { change?: Api["CaseChangeView"] }): ReactNode {
  if (change?.operation === "createImport") return "From an imported table";
  if (!change || !can("panel.read")) return null;
  return (
    <>
      By: <StaffName userId={change.actor} />
    </>
  );
}
