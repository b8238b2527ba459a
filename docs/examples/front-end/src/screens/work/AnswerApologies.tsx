import type { ReactElement } from "react";
import { api } from "../../api/client";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { useOrigin } from "../../components/place";
import { Summary } from "../../components/Summary";
import { day, prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { answerToApologies, apologiesOf } from "./apologies";

const SCHEMA = object<Api["TaskCompletion"]>({ note: longText("Message for the member") });

/** The page of a task about apologies, for the administrator and for the member who sent them. */
export function AnswerApologies({ task }: { task: Api["TaskView"] }): ReactElement {
  const { sittingId, createdAt, completedOn, operations, warnings } = task.followUp;
  const { reason, substitute } = apologiesOf(task.followUp) ?? {};
  const origin = useOrigin();
  const sitting = sittingId ? paths.sitting(sittingId) : paths.sittings();

  async function save(body: Api["TaskCompletion"], header: Guards): Promise<Saved> {
    await api.POST("/follow-ups/{followUpId}/completion", { params: { path: { followUpId: task.id }, header }, body });
    const message = substitute
      ? "The apologies and the substitute are in the attendance."
      : "The apologies are in the attendance.";
    return { to: sitting, message };
  }

  return (
    <Page title="Task" heading={prose(task.title)} back={[paths.myWork(), "My work"]}>
      <Summary
        rows={[
          [
            "Panel",
            <Link key="sitting" to={sitting}>
              Sitting
            </Link>,
          ],
          ["Sent on", day(createdAt)],
          ["The member's message", reason],
          ["Answer", answerToApologies(task.followUp)],
        ]}
      />
      <div className="govuk-button-group">
        <Button to={paths.cancelTask(task.id)} from={origin} when={operations.includes("cancelFollowUp")}>
          Refuse
        </Button>
        <Button to={paths.reopenTask(task.id)} from={origin} when={operations.includes("reopenFollowUp")}>
          {completedOn ? "Undo the agreement" : "Undo the refusal"}
        </Button>
      </div>
      {operations.includes("completeTask") && (
        <>
          <h2>If you agree</h2>
          <p className="narrow">
            The apologies go into the attendance.
            {substitute && " So does the substitute, whose seat is for this sitting only."}
          </p>
          <Form
            schema={SCHEMA}
            etag={task.etag}
            button="Agree"
            cancel={paths.myWork()}
            doubts={() => (warnings ?? []).map(({ message, nextStep }) => `${message} ${nextStep}`)}
            save={save}
          />
        </>
      )}
    </Page>
  );
}
