import type { ReactElement } from "react";
import { api } from "../../api/client";
import { useTask } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { joined, nameOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("Why does the task still need doing?") }, ["reason"]);

export function ReopenTask(): ReactElement {
  const task = useTask();
  const to = paths.task(task.id);

  async function save(body: Api["ChangeReason"], header: Guards): Promise<Saved> {
    await api.POST("/follow-ups/{followUpId}/reopening", { params: { path: { followUpId: task.id }, header }, body });
    const steps = task.followUp.kind === "letter" ? " Download the letter, post it, and then mark it as sent." : "";
    return { to, message: `The task is open again.${steps}` };
  }

  return (
    <Page title="Reopen this task" caption={joined([nameOf(task), prose(task.title)], " · ")} back={[to, "Task"]}>
      <Offered by={task.followUp} operation="reopenFollowUp">
        <Form schema={SCHEMA} etag={task.etag} button="Reopen the task" cancel={to} save={save} />
      </Offered>
    </Page>
  );
}
