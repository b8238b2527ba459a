import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { label } from "../../api/council";
import { useId, useRead, useStaff } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, date, object, oneOf, text } from "../../forms/schema";
import { paths } from "../../paths";
import { TERM } from "./term";

export function ChangeMember(): ReactElement {
  const path = { memberId: useId() };
  const member = useRead("member", () => body(api.GET("/members/{memberId}", { params: { path } })));
  const schema = object<Api["MemberUpdate"]>(
    { name: text("Name"), personRef: oneOf("Member of staff", useStaff()), ...TERM, fromOn: date("First day") },
    ["name", "fromOn"],
  );
  const stored = answersOf(schema, member);

  async function save(answers: Api["MemberUpdate"], header: Guards, _: unknown, isConfirmed: boolean): Promise<Saved> {
    const clear = Object.keys(stored).filter((name) => !(name in answers));
    const { findings } = await body(
      api.PATCH("/members/{memberId}", {
        params: { path, header },
        body: { ...answers, clear, refuseIfUnusual: !isConfirmed },
      }),
    );
    return { to: paths.members(), message: "The appointment is changed.", warnings: findings };
  }

  return (
    <Page
      title="Change or end an appointment"
      caption={`${member.name} · ${label("roles", member.role)}`}
      back={[paths.members(), "Panel members"]}
    >
      <Offered by={member} operation="updateMember">
        <Form
          schema={schema}
          stored={stored}
          etag={member.etag}
          button="Save the appointment"
          cancel={paths.members()}
          save={save}
        />
      </Offered>
    </Page>
  );
}
