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
import { paths } from "../../paths";
import { described, sorted } from "./assignees";

type Person = Api["PersonView"];
type Period = Api["LeaveCover"];
type Answers = Partial<Period> & { ends?: boolean };

const ADD = "add";

export function Cover(): ReactElement {
  const users = usePeople().filter(({ reference }) => reference);
  const own = users.filter(({ operations }) => operations.includes("updatePerson"));
  const covers = users.flatMap((person) => person.covers.map((cover) => ({ person, ...cover })));
  return (
    <Page title="Cover for leave">
      <p className="narrow">
        From the first day to the last, a colleague gets the person's children, tasks and mail. A restricted case is not
        passed on: ask the head of service to lend it.
      </p>
      <Choice
        title="Who is on leave?"
        choices={sorted(own.map((person) => [person.id, described(person)]))}
        empty="You are not in the list of staff. Ask the panel administrator to arrange the cover."
      >
        {(id) =>
          own.filter((person) => person.id === id).map((person) => <Periods key={id} person={person} users={users} />)
        }
      </Choice>
      <h2>Cover that has been arranged</h2>
      <Table
        rows={covers.toSorted((one, other) => one.coveredUntil.localeCompare(other.coveredUntil))}
        empty="There is none."
        columns={{
          "On leave": ({ person }) => described(person),
          "Covered by": (cover) => colleague(cover, users),
          "First day": ({ coveredFrom }) => (coveredFrom ? day(coveredFrom) : "Has begun"),
          "Last day": ({ coveredUntil }) => day(coveredUntil),
          Actions: ({ person }) =>
            own.includes(person) && (
              <WayLink way={{ to: paths.cover(), name: "Change or end", choice: person.id }} about={person.name} />
            ),
        }}
      />
    </Page>
  );
}

function colleague({ coveredBy }: Period, users: Person[]): string {
  return users.find(({ reference }) => reference === coveredBy)?.name ?? coveredBy;
}

/** Lists a person's periods of cover. They do not overlap, so the last day identifies each. */
function Periods({ person, users }: { person: Person; users: Person[] }): ReactElement {
  if (person.covers.length === 0) return <Details person={person} users={users} />;
  const arranged = person.covers.map((cover): [string, string] => [
    cover.coveredUntil,
    `Change or end the cover by ${colleague(cover, users)}, until ${day(cover.coveredUntil)}`,
  ]);
  return (
    <Choice title="Which cover?" name={person.id} choices={[...arranged, [ADD, "Add another cover"]]} empty="">
      {(last) => (
        <Details person={person} users={users} cover={person.covers.find((one) => one.coveredUntil === last)} />
      )}
    </Choice>
  );
}

function Details({ person, users, cover }: { person: Person; users: Person[]; cover?: Period }): ReactElement {
  const colleagues = users.filter(({ id }) => id !== person.id);
  const others = person.covers.filter((one) => one !== cover);
  const schema = object<Answers>(
    {
      coveredBy: oneOf("Who covers?", sorted(colleagues.map((one) => [one.reference ?? "", described(one)]))),
      coveredFrom: date("First day of the cover", "Leave it empty to begin now."),
      coveredUntil: date("Last day of the cover"),
      ends: !!cover && tick("End or cancel this cover now"),
    },
    ["coveredBy", "coveredUntil"],
  );

  async function save({ ends, ...answers }: Answers, header: Guards): Promise<Saved> {
    const params = { path: { personId: person.id }, header };
    const covers = ends ? others : [...others, complete(answers)];
    const { findings } = await body(api.PATCH("/people/{personId}", { params, body: { covers } }));
    return { to: paths.cover(), message: ends ? "The cover has ended." : "The cover is arranged.", warnings: findings };
  }

  return (
    <Form
      name={`${person.id} ${cover?.coveredUntil ?? ADD}`}
      schema={schema}
      stored={answersOf(schema, { ...cover, ends: false })}
      etag={person.etag}
      within={`/covers/${others.length}`}
      button="Save the cover"
      cancel={paths.myWork()}
      save={save}
    />
  );
}

function complete({ coveredBy, coveredFrom, coveredUntil }: Partial<Period>): Period {
  if (!coveredBy) throw mistake("/coveredBy", "Choose the colleague who covers.");
  if (!coveredUntil) throw mistake("/coveredUntil", "Give the last day.");
  return { coveredBy, coveredFrom, coveredUntil };
}
