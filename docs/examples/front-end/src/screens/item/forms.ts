// The council's own forms that are filled in as part of an agenda item.
import { api, body } from "../../api/client";
import { can } from "../../api/council";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { answersOf, defaultsOf, fieldsOf, isSame, patchOf, type Values } from "../../forms/schema";

type ItemForm = Api["ItemForm"];

export function canFillIn({ submission }: ItemForm): boolean {
  return submission ? submission.operations.includes("updateFormSubmission") : can("forms.write");
}

export function storedAnswers({ schema, submission }: ItemForm): Values {
  return submission ? (submission.content as Values) : defaultsOf(schema);
}

/** The names of the questions whose answers differ. */
export function changedIn({ schema }: ItemForm, before: Values, after: Values): string[] {
  const [one, other] = [answersOf(schema, before), answersOf(schema, after)];
  return Object.keys({ ...one, ...other }).filter((name) => !isSame(one[name], other[name]));
}

/** Puts the answers that the user has changed on top of those that are stored now. */
export function merged(form: ItemForm, before: Values, typed: Values): Values {
  const own = changedIn(form, before, typed).map((name) => [name, typed[name]]);
  return answersOf(form.schema, { ...storedAnswers(form), ...Object.fromEntries(own) });
}

/** The error to show if the user and a colleague have both changed the same answer. */
export function clashIn(form: ItemForm, before: Values, typed: Values): Error | undefined {
  const theirs = changedIn(form, before, storedAnswers(form));
  const name = changedIn(form, merged(form, before, typed), storedAnswers(form)).find((one) => theirs.includes(one));
  const message = "Someone else has answered this differently since you opened it. Saving again replaces their answer.";
  return name && fieldsOf(form.schema)[name] ? mistake(`/${name}`, message) : undefined;
}

/** Saves one form, and returns its findings. */
export async function saveForm(
  { form, submission }: ItemForm,
  { id: bookingId, caseId }: { id: string; caseId: string },
  content: Values,
): Promise<Api["Finding"][]> {
  const { check } = await body(
    submission
      ? api.PATCH("/form-submissions/{submissionId}", {
          params: { path: { submissionId: submission.id }, header: { "If-Match": submission.etag } },
          body: { content: patchOf(submission.content as Values, content) },
        })
      : api.POST("/cases/{caseId}/form-submissions", {
          params: { path: { caseId } },
          body: { form, bookingId, content },
        }),
  );
  return check.findings;
}
