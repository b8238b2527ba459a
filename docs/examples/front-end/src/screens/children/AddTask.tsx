import type { ReactElement } from "react";
import { api } from "../../api/client";
import { useId, useStaff } from "../../api/read";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { date, longText, object, oneOf } from "../../forms/schema";
import { ChildPage } from "./ChildPage";

export function AddTask(): ReactElement {
  const caseId = useId();
  const to = `/children/${caseId}`;
  const schema = object<Api["ActionCreation"]>(
    {
      description: longText("What is to be done?"),
      dueOn: date("Due on"),
      assigneeRef: oneOf("Who is to do it, if not the child's social worker?", useStaff()),
    },
    ["description"],
  );

  async function save(answers: Api["ActionCreation"], header: Guards): Promise<Saved> {
    await api.POST("/actions", { params: { header }, body: { ...answers, caseId } });
    return { to, message: "The task is added." };
  }

  return (
    <ChildPage title="Add a task" operation="createAction">
      <Form schema={schema} button="Add the task" cancel={to} save={save} />
    </ChildPage>
  );
}
