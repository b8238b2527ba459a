import type { ReactElement } from "react";
import { api } from "../../api/client";
import { can, me } from "../../api/council";
import { useTask } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { joined, nameOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { apologiesOf } from "./apologies";

const DROPPING = {
  offer: "Drop this task",
  title: "Drop this task",
  about:
    "Dropping does not count as doing it. If the policy requires the step, the child can still be listed as overdue until a manager accepts the delay. You can reopen the task later, from the child's page or the list of dropped tasks.",
  question: "Why is the task no longer needed?",
  button: "Drop the task",
  message: "The task is dropped.",
};

const REFUSING: typeof DROPPING = {
  offer: "Refuse",
  title: "Refuse the apologies",
  about:
    "The attendance does not change. The member sees your reason, and can send their apologies again with another substitute.",
  question: "Why do you refuse?",
  button: "Refuse",
  message: "The apologies are refused.",
};

const REFUSING_REQUEST: typeof DROPPING = {
  ...REFUSING,
  title: "Refuse the request",
  about: "The booking does not change. The person who asked sees your reason.",
  message: "The request is refused.",
};

const TAKING_BACK: typeof DROPPING = {
  ...DROPPING,
  offer: "Take back my request",
  about: "This takes back your request, so it leaves your colleague's list. You can ask again from the child's page.",
};

/** The wording of the form. Depending on the task and the user, cancelling means refusing, taking back or dropping it. */
export function cancellingOf(task: Api["FollowUpView"]): typeof DROPPING {
  if (apologiesOf(task)) return REFUSING;
  if ("aboutBookingId" in task.details) return task.details.askedBy === me.subject ? TAKING_BACK : REFUSING_REQUEST;
  return can("actions.write") ? DROPPING : TAKING_BACK;
}

export function CancelTask(): ReactElement {
  const task = useTask();
  const { title, about, question, button, message } = cancellingOf(task.followUp);
  const schema = object<Api["ChangeReason"]>({ reason: longText(question) }, ["reason"]);
  const back = paths.task(task.id);

  async function save(body: Api["ChangeReason"], header: Guards): Promise<Saved> {
    await api.POST("/follow-ups/{followUpId}/cancellation", {
      params: { path: { followUpId: task.id }, header },
      body,
    });
    return { to: paths.myWork(), message };
  }

  return (
    <Page title={title} caption={joined([nameOf(task), prose(task.title)], " · ")} back={[back, "Task"]}>
      <Offered by={task.followUp} operation="cancelFollowUp">
        <p className="narrow">{about}</p>
        <Form schema={schema} etag={task.etag} button={button} cancel={back} save={save} />
      </Offered>
    </Page>
  );
}
