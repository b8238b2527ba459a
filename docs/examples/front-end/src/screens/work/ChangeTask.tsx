import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { me } from "../../api/council";
import { useTask } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { day, joined, nameOf, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, date, longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { useAssigneeField, useCaseStaff } from "./assignees";

export function ChangeTask(): ReactElement {
  const task = useTask();
  const { caseId, code, bookingId, decisionId, dueOn, remindOn } = task.followUp;
  const to = paths.task(task.id);
  // The description and the due date can be changed only for an action that a user created outside a panel.
  const isOwn = code === "other_action" && !bookingId && !decisionId;
  const { askedBy } = task.followUp.details as { askedBy?: string };
  const isAskedByOther = !!dueOn && !!askedBy && askedBy !== me.subject;
  const schema = object<Api["FollowUpUpdate"]>({
    assigneeId: useAssigneeField("Give the task to", useCaseStaff(caseId)),
    description: isOwn && longText("What is to be done?"),
    dueOn: isOwn && date("By when?"),
    reason: isAskedByOther && longText("If you put it off, why?", "The person who asked for it sees this."),
    remindOn: date("Send a reminder on"),
  });

  async function save(answers: Api["FollowUpUpdate"], header: Guards, before: Api["FollowUpUpdate"]): Promise<Saved> {
    if (isAskedByOther && answers.dueOn && answers.dueOn > dueOn && !answers.reason) {
      throw mistake("/reason", "Say why it is put off.");
    }
    const changes: Api["FollowUpUpdate"] = {
      ...answers,
      dueOn: answers.dueOn === before.dueOn ? undefined : answers.dueOn,
      remindOn: answers.remindOn === before.remindOn ? undefined : answers.remindOn,
      clear: before.remindOn && !answers.remindOn ? ["remindOn"] : undefined,
    };
    const params = { path: { followUpId: task.id }, header };
    const { warnings } = await body(api.PATCH("/follow-ups/{followUpId}", { params, body: changes }));
    const reminder = changes.remindOn ? ` Its reminder is on ${day(changes.remindOn)}.` : "";
    return { to, message: `The task is changed.${reminder}`, warnings };
  }

  return (
    <Page
      title="Hand over or change the task"
      caption={joined([nameOf(task), prose(task.title)], " · ")}
      back={[to, "Task"]}
    >
      <Offered by={task.followUp} operation="updateFollowUp">
        <Form
          schema={schema}
          stored={answersOf(schema, { description: task.title, dueOn, remindOn })}
          etag={task.etag}
          button="Save"
          cancel={to}
          asksIfUnusual
          save={save}
        />
      </Offered>
    </Page>
  );
}
