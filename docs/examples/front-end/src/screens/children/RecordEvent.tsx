import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { choices } from "../../api/council";
import { useId } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";
import { EVENTS, RECORDED_KINDS } from "./events";

export function RecordEvent(): ReactElement {
  const caseId = useId();
  const to = paths.child(caseId);

  function form(kind: Api["CareEventKind"]): ReactElement {
    async function save(answers: Api["CareEventCreate"], header: Guards): Promise<Saved> {
      const { warnings } = await body(
        api.POST("/cases/{caseId}/care-events", { params: { path: { caseId }, header }, body: { ...answers, kind } }),
      );
      return { to, message: "It is recorded.", warnings };
    }
    const uiSchema = { details: { "ui:options": { folded: ["contingency", "timescale", "attended"] } } };
    return (
      <Form
        name={kind}
        schema={EVENTS[kind] ?? {}}
        uiSchema={uiSchema}
        button="Record it"
        cancel={to}
        asksIfUnusual
        save={save}
      />
    );
  }

  return (
    <ChildPage title="Record a review, plan or meeting" operation="createCareEvent">
      <p className="narrow">
        If your case system keeps reviews and plans, record them there, unless a next step has sent you here.{" "}
        <Link to={paths.recordMove(caseId)}>A move or a breakdown</Link> has its own page. To correct an earlier record,
        open it in <Link to={paths.history(caseId)}>the history</Link>.
      </p>
      <Choice title="What has happened?" choices={choices("server", RECORDED_KINDS)} empty="">
        {(kind) => form(kind as Api["CareEventKind"])}
      </Choice>
    </ChildPage>
  );
}
