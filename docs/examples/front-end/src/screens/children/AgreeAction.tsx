import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { can } from "../../api/council";
import { useId, useOverview } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { prose } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, date, longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { askingTitle } from "../../steps";
import { useAssigneeField, useCaseStaff } from "../work/assignees";
import { ChildPage } from "./ChildPage";

/** The posts that can be asked without naming a person. A social worker may have no record, or not be allocated yet. */
const POSTS: Choices = [
  ["social_worker", "The child's social worker"],
  ["team_manager", "The child's team manager"],
  ["panel_chair", "The chair of the panel"],
  ["panel_administrator", "The panel administrator"],
];

export function AgreeAction(): ReactElement {
  const steps = (useOverview().steps ?? []).filter(({ needsAction }) => needsAction).slice(0, 3);
  const post = can("actions.write") ? "social_worker" : "team_manager";
  return (
    <ChildPage title={askingTitle()} operation="createAction">
      {steps.length > 0 && (
        <div className="govuk-inset-text narrow">
          {steps.map(({ reason }, index) => (
            <p className="quiet" key={index}>
              {prose(reason.message)}
            </p>
          ))}
        </div>
      )}
      <ActionForm post={post} question="What is to be done?" button="Save the action" />
    </ChildPage>
  );
}

interface Props {
  name?: string;
  /** The post that is asked, unless the user chooses another. */
  post: string;
  question: string;
  /** Words to put before the user's answer in the task's description. */
  opening?: string;
  button: string;
  /** The booking that the request is about, if the address is a booking's. */
  booking?: Api["BookingSummary"];
}

/** Gives a colleague a task about the child in the address. */
export function ActionForm({ name, post, question, opening = "", button, booking }: Props): ReactElement {
  const id = useId();
  const [caseId, aboutBookingId] = [booking?.caseId ?? id, booking?.id];
  const to = booking ? paths.booking(id) : paths.child(id);
  const staff = useCaseStaff(caseId);
  const holder = (wanted: string): string | undefined =>
    staff.find(({ role, isCover }) => role === wanted && !isCover)?.personId;
  const posts = POSTS.filter(([code]) => !holder(code) && (!code.startsWith("panel_") || code === post));
  const who = useAssigneeField("Who is to do it?", staff, posts);
  const schema = object<Api["ActionCreation"]>(
    {
      description: longText(question),
      assigneeId: { ...who, default: holder(post) ?? post },
      dueOn: date("By when?"),
    },
    ["description", "assigneeId"],
  );

  async function save({ assigneeId, ...answers }: Api["ActionCreation"], header: Guards): Promise<Saved> {
    if (!assigneeId) throw mistake("/assigneeId", "Choose a person.");
    const [code, words] = posts.find(([offered]) => offered === assigneeId) ?? [];
    // Send the assignee's own post. A task is listed for its post too, so by default the social worker would also get
    // it.
    const responsibleRole = code ?? staff.find(({ personId }) => personId === assigneeId)?.role;
    const description = answers.description && opening + answers.description;
    const action = {
      ...answers,
      description,
      caseId,
      aboutBookingId,
      responsibleRole,
      assigneeId: code ? undefined : assigneeId,
    };
    const { assigneeName } = await body(api.POST("/actions", { params: { header }, body: action }));
    const message = `The ${booking ? "request" : "action"} is saved. It is for ${assigneeName ?? words?.toLowerCase()}.`;
    return { to, message };
  }

  return <Form name={name} schema={schema} button={button} cancel={to} asksIfUnusual save={save} />;
}
