import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, useOverview } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { date, longText, object } from "../../forms/schema";
import { useAssigneeField, useCaseStaff } from "../work/assignees";
import { ChildPage } from "./ChildPage";

/** The choice for a social worker who has no record as a person, or is not allocated yet. */
const WORKER = "worker";

export function AgreeAction(): ReactElement {
  const caseId = useId();
  const to = `/children/${caseId}`;
  const steps = (useOverview().steps ?? []).filter(({ needsAction }) => needsAction).slice(0, 3);
  const staff = useCaseStaff(caseId);
  const worker = staff.find(({ role, isCover }) => role === "social_worker" && !isCover);
  const who = useAssigneeField("Who is to do it?", staff, worker ? [] : [[WORKER, "The child's social worker"]]);
  const schema = object<Api["ActionCreation"]>(
    {
      description: longText("What is to be done?"),
      assigneeId: { ...who, default: worker?.personId ?? WORKER },
      dueOn: date("By when?"),
    },
    ["description", "assigneeId"],
  );

  async function save({ assigneeId, ...answers }: Api["ActionCreation"], header: Guards): Promise<Saved> {
    if (!assigneeId) throw mistake("/assigneeId", "Choose a person.");
    const action = { ...answers, caseId, assigneeId: assigneeId === WORKER ? undefined : assigneeId };
    const { warnings, status, assigneeName } = await body(api.POST("/actions", { params: { header }, body: action }));
    const late =
      status === "overdue" ? [{ message: "Its date is in the past. To correct that, open the action." }] : [];
    const message = `The action is saved. It is for ${assigneeName ?? "the child's social worker"}.`;
    return { to, message, warnings: [...(warnings ?? []), ...late] };
  }

  return (
    <ChildPage title="Agree an action" operation="createAction">
      {steps.length > 0 && (
        <div className="govuk-inset-text narrow">
          {steps.map(({ reason }, index) => (
            <p className="quiet" key={index}>
              {prose(reason.message)}
            </p>
          ))}
        </div>
      )}
      <Form schema={schema} button="Save the action" cancel={to} save={save} />
    </ChildPage>
  );
}
