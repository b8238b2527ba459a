import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { label, me } from "../../api/council";
import { useStaff } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { joined } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, date, longText, object, oneOf, text } from "../../forms/schema";
import { AccessPage, useRestriction } from "./AccessPage";

const WAYS: Choices = [
  ["grant", "Give access to someone whose role covers the child"],
  ["read", "Lend the case to someone else, for reading"],
  ["write", "Lend the case to someone else, for reading and writing"],
  ["exclude", "Hide the case from someone"],
];

const HINTS: Record<string, string> = {
  grant: "This only lifts the restriction for them. Another team's social worker or manager needs a loan instead.",
  exclude: "If you choose yourself, only another head of service can undo it.",
};

interface Answers {
  person?: string;
  userId?: string;
  untilAt?: string;
  reason: string;
}

export function GiveAccess(): ReactElement {
  const { caseId, restricted } = useRestriction();
  const staff = useStaff(withPosts);
  const to = `/access/${caseId}`;

  function form(way: string): ReactElement {
    const loan = way === "read" || way === "write" ? way : undefined;
    const excluded = way === "exclude";
    const schema = object<Answers>(
      {
        person: oneOf("Member of staff", staff, HINTS[way]),
        userId: text("User id, if the person is not in that list"),
        untilAt: date("Last day"),
        reason: longText("Reason"),
      },
      loan ? ["untilAt", "reason"] : ["reason"],
    );

    async function save(answers: Answers, header: Guards): Promise<Saved> {
      const person = answers.person ?? answers.userId;
      if (!person || (answers.person && answers.userId))
        throw mistake("/person", "Choose a member of staff, or type a user id below, but not both.");
      const untilAt = answers.untilAt && new Date(`${answers.untilAt}T23:59:59`).toJSON();
      if (untilAt === null) throw mistake("/untilAt", "The year must have four digits.");
      const grant: Api["CaseAccessGrant"] = { person, untilAt, loan, excluded, reason: answers.reason };
      const params = { path: { caseId }, header };
      const saved = await body(api.POST("/cases/{caseId}/access", { params, body: grant }));
      if (excluded && saved.person === me.subject)
        return { to: "/access", message: "The case is now hidden from you." };
      const message = "No member of staff has this user id. If it is mistyped, choose “End it now” beside it.";
      const warnings = saved.findings.map((it) => (it.code === "person_unknown" ? { message } : it));
      return { to, message: excluded ? "The person is excluded." : "The access is given.", warnings };
    }

    const button = excluded ? "Exclude the person" : "Give access";
    return <Form name={way} schema={schema} button={button} cancel={to} save={save} />;
  }

  // A grant has no effect on a case that is not restricted.
  const ways = WAYS.filter(([way]) => restricted || way !== "grant");
  return (
    <AccessPage title="Give access, or exclude someone">
      <Choice title="What do you want to do?" choices={ways} suggested={restricted ? "grant" : undefined} empty="">
        {form}
      </Choice>
    </AccessPage>
  );
}

function withPosts({ reference, name, roles, team }: Api["PersonView"]): string {
  const about = joined([reference === me.subject && "you", ...roles.map((role) => label("roles", role)), team]);
  return about ? `${name} (${about})` : name;
}
