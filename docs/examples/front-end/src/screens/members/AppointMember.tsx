import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { choices, council, panelOf } from "../../api/council";
import { useStaff } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Page } from "../../components/Page";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { object, oneOf, text } from "../../forms/schema";
import { paths } from "../../paths";
import { TERM } from "./term";

export function AppointMember(): ReactElement {
  const staff = useStaff();

  function form(panel: string): ReactElement {
    const posts = choices("roles", postsOf(panel));
    const schema = object<Api["MemberAppoint"]>(
      {
        role: oneOf("Post", posts),
        personRef: oneOf(
          "Member of staff",
          staff,
          "To read the papers, they also need a panel role, from your IT service.",
        ),
        name: text("Name, if the person is not in that list"),
        ...TERM,
        substituteFor: oneOf(
          "Is a standing substitute for",
          posts,
          "They get the papers of every sitting in their term. For one sitting, add them to its attendance instead.",
        ),
      },
      ["role"],
    );

    async function save(
      answers: Partial<Api["MemberAppoint"]>,
      header: Guards,
      _: unknown,
      isConfirmed: boolean,
    ): Promise<Saved> {
      const name = answers.name ?? staff.find(([userId]) => userId === answers.personRef)?.[1];
      if (!name) throw mistake("/personRef", "Choose a member of staff, or type a name below.");
      const member = { ...answers, panel, name, refuseIfUnusual: !isConfirmed } as Api["MemberAppoint"];
      const { findings } = await body(api.POST("/members", { params: { header }, body: member }));
      return { to: paths.members(), message: "The member is appointed.", warnings: findings };
    }

    return (
      <Form
        schema={schema}
        uiSchema={{ "ui:options": { folded: ["qualifiedOn", "substituteFor"] } }}
        button="Appoint"
        cancel={paths.members()}
        save={save}
      />
    );
  }

  return (
    <Page title="Appoint a member" back={[paths.members(), "Panel members"]}>
      <Choice
        title="Which panel?"
        choices={council.panels.map(({ code, label }) => [code, label])}
        empty="The council's policy has no panel."
      >
        {form}
      </Choice>
    </Page>
  );
}

/** The posts on a panel. If the policy does not say which of them chairs, `panel_chair` is added. */
function postsOf(code: string): string[] {
  const { posts = [], chair = [], sessions = [] } = panelOf(code) ?? {};
  const namesChair = chair.length > 0 || sessions.some((session) => session.chair.length > 0);
  return namesChair ? posts : [...posts, "panel_chair"];
}
