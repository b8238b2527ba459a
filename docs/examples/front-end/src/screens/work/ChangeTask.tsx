import type { ReactElement } from "react";
import { api } from "../../api/client";
import { useStaff, useTask } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { joined, nameOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { date, object, oneOf } from "../../forms/schema";

export function ChangeTask(): ReactElement {
  const task = useTask();
  const to = `/follow-ups/${task.id}`;
  const schema = object<Api["FollowUpUpdate"]>({
    assigneeRef: oneOf("Give the task to", useStaff()),
    remindOn: date("Send a reminder on"),
  });

  async function save(body: Api["FollowUpUpdate"], header: Guards): Promise<Saved> {
    await api.PATCH("/follow-ups/{followUpId}", { params: { path: { followUpId: task.id }, header }, body });
    return { to, message: "The task is changed." };
  }

  return (
    <Page
      title="Hand over or set a reminder"
      caption={joined([nameOf(task), prose(task.title)], " · ")}
      back={[to, "Task"]}
    >
      <Offered by={task.followUp} operation="updateFollowUp">
        <Form schema={schema} etag={task.etag} button="Save" cancel={to} save={save} />
      </Offered>
    </Page>
  );
}
