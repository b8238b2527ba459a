import type { ReactElement } from "react";
import { api } from "../../api/client";
import { can } from "../../api/council";
import { useTask } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { joined, nameOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("Why is the task no longer needed?") }, ["reason"]);

export function CancelTask(): ReactElement {
  const task = useTask();
  const back = `/follow-ups/${task.id}`;

  async function save(body: Api["ChangeReason"], header: Guards): Promise<Saved> {
    await api.POST("/follow-ups/{followUpId}/cancellation", {
      params: { path: { followUpId: task.id }, header },
      body,
    });
    return { to: "/tasks", message: "The task is dropped." };
  }

  return (
    <Page title="Drop this task" caption={joined([nameOf(task), prose(task.title)], " · ")} back={[back, "Task"]}>
      <Offered by={task.followUp} operation="cancelFollowUp">
        <p className="narrow">
          {can("actions.write")
            ? "Dropping does not count as doing it. If the policy requires the step, the child can still be listed as overdue until a manager accepts the delay. You can reopen the task later, from the child's page or the list of dropped tasks."
            : "This takes back your request, so it leaves your colleague's list. You can ask again from the child's page."}
        </p>
        <Form schema={SCHEMA} etag={task.etag} button="Drop the task" cancel={back} save={save} />
      </Offered>
    </Page>
  );
}
