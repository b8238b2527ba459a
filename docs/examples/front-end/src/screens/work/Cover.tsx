import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { usePeople } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { WayLink } from "../../components/WayLink";
import { day } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, date, object, oneOf, tick } from "../../forms/schema";
import { described, sorted } from "./assignees";

type Person = Api["PersonView"];
type Answers = Pick<Api["PersonUpdate"], "coveredBy" | "coveredUntil"> & { ends?: boolean };

export function Cover(): ReactElement {
  const users = usePeople().filter(({ reference }) => reference);
  const own = users.filter(({ operations }) => operations.includes("updatePerson"));
  const covered = users.filter(({ coveredBy }) => coveredBy);
  return (
    <Page title="Cover for leave">
      <p className="narrow">
        Until the last day, a colleague gets the person's children, tasks and mail. A restricted case is not passed on:
        ask the head of service to lend it.
      </p>
      <Choice
        title="Who is on leave?"
        choices={sorted(own.map((person) => [person.id, described(person)]))}
        empty="You are not in the list of staff. Ask the panel administrator to arrange the cover."
      >
        {(id) =>
          own.filter((person) => person.id === id).map((person) => <Details key={id} person={person} users={users} />)
        }
      </Choice>
      <h2>Cover that has been arranged</h2>
      <Table
        rows={covered.toSorted((one, other) => String(other.coveredUntil).localeCompare(String(one.coveredUntil)))}
        empty="There is none."
        columns={{
          "On leave": described,
          "Covered by": ({ coveredBy }) => users.find(({ reference }) => reference === coveredBy)?.name ?? coveredBy,
          "Last day": ({ coveredUntil }) => day(coveredUntil),
          Actions: (person) =>
            own.includes(person) && (
              <WayLink way={{ to: "/cover", name: "Change or end", choice: person.id }} about={person.name} />
            ),
        }}
      />
    </Page>
  );
}

function Details({ person, users }: { person: Person; users: Person[] }): ReactElement {
  const colleagues = users.filter(({ id }) => id !== person.id);
  const schema = object<Answers>(
    {
      coveredBy: oneOf("Who covers?", sorted(colleagues.map((one) => [one.reference ?? "", described(one)]))),
      coveredUntil: date("Last day of the cover", "The cover begins as soon as you save it."),
      ends: !!person.coveredBy && tick("End this cover now"),
    },
    ["coveredBy", "coveredUntil"],
  );

  async function save({ ends, ...cover }: Answers, header: Guards): Promise<Saved> {
    if (!ends && !cover.coveredBy) throw mistake("/coveredBy", "Choose the colleague who covers.");
    if (!ends && !cover.coveredUntil) throw mistake("/coveredUntil", "Give the last day.");
    const params = { path: { personId: person.id }, header };
    const change: Api["PersonUpdate"] = ends ? { clear: ["coveredBy"] } : cover;
    const { findings } = await body(api.PATCH("/people/{personId}", { params, body: change }));
    return { to: "/cover", message: ends ? "The cover has ended." : "The cover is arranged.", warnings: findings };
  }

  return (
    <Form
      name={person.id}
      schema={schema}
      stored={answersOf(schema, { ...person, ends: false })}
      etag={person.etag}
      button="Save the cover"
      cancel="/tasks"
      save={save}
    />
  );
}
