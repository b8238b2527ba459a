import { type ReactElement, useState } from "react";
import { useLocation } from "react-router";
import { api, body } from "../../api/client";
import { useFacts, useId, useOverview, useRead } from "../../api/read";
import { mistake, nullOn } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Choice, preselected } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, date, longText, object, type Schema, simplest, tick } from "../../forms/schema";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";

type Answers = Api["CaseFactPut"] & { isNone: boolean };

export function EnterFact(): ReactElement {
  const wanted = preselected(useLocation().pathname);
  const [showsAll, setShowsAll] = useState(false);
  const facts = useFacts();
  const steps = useOverview().steps ?? [];
  const needed = [wanted, ...steps.flatMap(({ reason }) => reason.step?.facts.map(({ name }) => name) ?? [])];
  // A policy has hundreds of facts, and the server derives many from forms or decisions. Offer only those that staff
  // enter.
  const offered = facts.filter(({ name, isForStaff }) => needed.includes(name) || (showsAll && isForStaff));
  const ordered = offered.toSorted((one, other) => one.label.localeCompare(other.label));
  return (
    <ChildPage title="Enter a fact" operation="putCaseFact">
      <p>
        <button className="link" aria-pressed={showsAll} onClick={() => setShowsAll(!showsAll)}>
          Show the other facts that staff can enter
        </button>
      </p>
      <Choice
        title="Which fact?"
        choices={ordered.map(({ name, label }) => [name, label])}
        empty="No fact is needed for this child now."
      >
        {(name) => facts.filter((fact) => fact.name === name).map((fact) => <Value key={name} fact={fact} />)}
      </Choice>
    </ChildPage>
  );
}

function Value({ fact }: { fact: Api["FactDescription"] }): ReactElement {
  const path = { caseId: useId(), fact: fact.name };
  const to = paths.child(path.caseId);
  const current = useRead(fact.name, () =>
    body(api.GET("/cases/{caseId}/facts/{fact}", { params: { path } })).catch(nullOn(404)),
  );
  const value: Schema = { ...simplest(fact.schema), title: fact.label, description: fact.meaning };
  const schema = object<Answers>(
    {
      value,
      isNone: tick("There is none, or it has not happened"),
      datedOn: value.format !== "date" && date("True since"),
      note: longText("Note"),
    },
    ["value"],
  );

  async function save({ isNone, ...answers }: Answers, guards: Guards): Promise<Saved> {
    const header = current ? guards : {};
    const none = value.type === "array" ? [] : null;
    const hasAnswer = Array.isArray(answers.value) ? answers.value.length > 0 : answers.value !== undefined;
    if (hasAnswer && isNone) throw mistake("/isNone", "Clear this box or the answer above it.");
    if (!hasAnswer && !isNone) throw mistake("/value", "Give an answer, or tick that there is none.");
    const change: Api["CaseFactPut"] = { ...answers, value: isNone ? none : answers.value };
    const { warnings } = await body(
      api.PUT("/cases/{caseId}/facts/{fact}", { params: { path, header }, body: change }),
    );
    return { to, message: "The fact is saved.", warnings };
  }

  const stored = answersOf(schema, { ...current, isNone: false });
  return (
    <Form
      name={fact.name}
      schema={schema}
      stored={stored}
      etag={current?.etag}
      button="Save the fact"
      cancel={to}
      asksIfUnusual
      save={save}
    />
  );
}
