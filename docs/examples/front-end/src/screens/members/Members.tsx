import type { ReactElement } from "react";
import { all, api } from "../../api/client";
import { can, council, label } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Findings } from "../../components/Findings";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { day, joined } from "../../format";
import { paths } from "../../paths";

export function Members(): ReactElement {
  const members = useRead("members", () => all((query) => api.GET("/members", { params: { query } })));
  return (
    <Page title="Panel members">
      <Button to={paths.appointMember()} when={can("panel.manage")} isMain>
        Appoint a member
      </Button>
      {council.panels.map((panel) => (
        <Panel key={panel.code} panel={panel} members={members.filter((member) => member.panel === panel.code)} />
      ))}
    </Page>
  );
}

function Panel({ panel, members }: { panel: Api["PanelView"]; members: Api["MemberView"][] }): ReactElement {
  const unfilled = panel.posts.filter((post) => !members.some(({ role }) => role === post));
  return (
    <section>
      <h2 className="govuk-heading-m">{panel.label}</h2>
      <Table
        rows={members}
        empty="No member is appointed."
        columns={{
          Name: ({ id, name, operations }) =>
            operations.includes("updateMember") ? <Link to={paths.changeMember(id)}>{name}</Link> : name,
          Post: ({ role, substituteFor }) =>
            joined([label("roles", role), substituteFor && `substitute for: ${label("roles", substituteFor)}`]),
          Term: ({ fromOn, toOn }) => (toOn ? `${day(fromOn)} to ${day(toOn)}` : `From ${day(fromOn)}`),
        }}
      />
      {unfilled.length > 0 && (
        <p>No one has been appointed as: {unfilled.map((post) => label("roles", post)).join(", ")}.</p>
      )}
      <Findings findings={members.flatMap(({ findings }) => findings)} />
    </section>
  );
}
