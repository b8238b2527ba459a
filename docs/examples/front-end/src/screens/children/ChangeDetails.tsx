import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { choices } from "../../api/council";
import { useCase, usePeople, useStaff } from "../../api/read";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, type Choices, date, object, oneOf, text } from "../../forms/schema";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";

const FIELDS = ["kind", "givenName", "familyName", "dateOfBirth", "socialWorker", "team", "people"] as const;

export function ChangeDetails(): ReactElement {
  const child = useCase();
  const to = paths.child(child.id);
  // The case may name staff who have no person record, so they are added to the choices.
  const named = child.people.flatMap(({ person }): Choices => (person ? [[person, person]] : []));
  const former: Choices = child.socialWorker
    ? [[child.socialWorker, "A worker who is not among the current staff"]]
    : [];
  const staff = [...new Map([...named, ...former, ...useStaff()])];
  const teams = [...new Set(usePeople().flatMap(({ team }) => team ?? []))].toSorted();
  const person = object<Api["CasePersonEntry"]>(
    {
      role: oneOf("Role", [
        ...new Map([
          ...choices("roles"),
          ...choices("roles", ["foster_carer", ...child.people.map(({ role }) => role)]),
        ]),
      ]),
      name: text("Name, for a carer"),
      person: oneOf("Member of staff", staff),
      fromOn: date("In this role since"),
    },
    ["role"],
  );
  const schema = object<Api["CaseUpdate"]>({
    givenName: text("First name"),
    familyName: text("Family name"),
    dateOfBirth: date("Date of birth"),
    kind: oneOf(
      "Whose record is this?",
      [
        ["child", "A child's"],
        ["carer", "A carer's"],
      ],
      "A carer's record, such as an applicant's, is not on the lists of children.",
    ),
    socialWorker: oneOf("Social worker", staff),
    team: { ...text("Team"), examples: teams },
    people: {
      type: "array",
      title: "Carers and other staff",
      description: "Letters are addressed to these people. A letter about a match goes to the carers on its decision.",
      items: person,
    },
  });
  const stored = answersOf(schema, {
    ...child,
    people: child.people.filter((one) => one.role !== "social_worker" || one.person !== child.socialWorker),
  });

  async function save(answers: Api["CaseUpdate"], header: Guards): Promise<Saved> {
    // Send only the changed fields, because a field that is sent counts as an edit, which later imports do not
    // overwrite.
    const changed = FIELDS.filter((name) => JSON.stringify(answers[name]) !== JSON.stringify(stored[name]));
    const change = Object.fromEntries(changed.map((name) => [name, answers[name] ?? (name === "people" ? [] : null)]));
    const { warnings } = await body(
      api.PATCH("/cases/{caseId}", {
        params: { path: { caseId: child.id }, header },
        body: { ...change, refuseIfUnusual: answers.refuseIfUnusual },
      }),
    );
    return { to, message: "The details are saved.", warnings };
  }

  return (
    <ChildPage title="Change details or carers" operation="updateCase">
      <p className="narrow">
        If your case system sends a detail, such as the social worker, change it there: it arrives here with the next
        update, and any task about it ends. What you change here is not overwritten by later updates.
      </p>
      <Form
        schema={schema}
        stored={stored}
        etag={child.etag}
        button="Save the details"
        cancel={to}
        asksIfUnusual
        save={save}
      />
    </ChildPage>
  );
}
