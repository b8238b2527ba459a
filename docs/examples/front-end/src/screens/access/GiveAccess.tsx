import type { ReactElement } from "react";
import { useLocation } from "react-router";
import { api, body } from "../../api/client";
import { label, me } from "../../api/council";
import { useStaff } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { joined } from "../../format";
import { Choice, preselect } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, date, longText, object, oneOf, text } from "../../forms/schema";
import { type Address, paths, visited } from "../../paths";
import { AccessPage, useRestriction } from "./AccessPage";

const WAYS: Choices = [
  ["grant", "Give access to someone whose role covers the child"],
  ["read", "Lend the case to someone else, for reading"],
  ["write", "Lend the case to someone else, for reading and writing"],
  ["exclude", "Hide the case from someone"],
  ["add", "Add someone who is not in the list of staff"],
];

const HINTS: Record<string, string> = {
  grant: "This only lifts the restriction for them. Another team's social worker or manager needs a loan instead.",
  exclude: "If you choose yourself, only another head of service can undo it.",
};

type Answers = Pick<Api["CaseAccessGrant"], "person" | "untilAt" | "reason" | "refuseIfUnusual">;

export function GiveAccess(): ReactElement {
  const { caseId, restricted } = useRestriction();
  const staff = useStaff(withPosts);
  const to = paths.caseAccess(caseId);
  const visit = useLocation().key;

  function form(way: string): ReactElement {
    if (way === "add") return <AddPerson cancel={to} />;
    const loan = way === "read" || way === "write" ? way : undefined;
    const excluded = way === "exclude";
    const schema = object<Answers>(
      {
        person: oneOf("Member of staff", staff, HINTS[way]),
        untilAt: date("Last day"),
        reason: longText("Reason"),
      },
      loan ? ["person", "untilAt", "reason"] : ["person", "reason"],
    );

    async function save(answers: Answers, header: Guards): Promise<Saved> {
      const untilAt = answers.untilAt && new Date(`${answers.untilAt}T23:59:59`).toJSON();
      if (untilAt === null) throw mistake("/untilAt", "The year must have four digits.");
      const grant: Api["CaseAccessGrant"] = { ...answers, untilAt, loan, excluded };
      const params = { path: { caseId }, header };
      const saved = await body(api.POST("/cases/{caseId}/access", { params, body: grant }));
      if (excluded && saved.person === me.subject)
        return { to: paths.accessList(), message: "The case is now hidden from you." };
      const given = saved.findings.length > 0 ? "The access is recorded, but may not work." : "The access is given.";
      return { to, message: excluded ? "The person is excluded." : given, warnings: saved.findings };
    }

    const button = excluded ? "Exclude the person" : "Give access";
    return <Form name={way} schema={schema} button={button} cancel={to} asksIfUnusual save={save} />;
  }

  // A grant has no effect on a case that is not restricted.
  const ways = WAYS.filter(([way]) => restricted || way !== "grant");
  return (
    <AccessPage title="Give access, or exclude someone">
      <Choice
        key={visit}
        title="What do you want to do?"
        choices={ways}
        suggested={restricted ? "grant" : undefined}
        empty=""
      >
        {form}
      </Choice>
    </AccessPage>
  );
}

/** Adds a person who has no record yet, and returns to the same screen, where they can then be chosen. */
function AddPerson({ cancel }: { cancel: Address }): ReactElement {
  const { pathname } = useLocation();
  const schema = object<Api["PersonCreate"]>(
    {
      name: text("Name"),
      reference: text("User id", "The id by which your sign-in knows them, such as their object ID in Entra. Ask IT."),
    },
    ["name", "reference"],
  );

  async function save(person: Api["PersonCreate"], header: Guards): Promise<Saved> {
    await body(api.POST("/people", { params: { header }, body: { ...person, kind: "staff" } }));
    preselect(pathname, undefined);
    return {
      to: visited({ pathname }),
      message: "The person is added. Now give them access, or hide the case from them.",
    };
  }

  return <Form name="add" schema={schema} button="Add the person" cancel={cancel} asksIfUnusual save={save} />;
}

function withPosts({ reference, name, roles, team }: Api["PersonView"]): string {
  const about = joined([reference === me.subject && "you", ...roles.map((role) => label("roles", role)), team]);
  return about ? `${name} (${about})` : name;
}
