import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, usePolicy, useRead } from "../../api/read";
import { Findings } from "../../components/Findings";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { day } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { patchOf, type Values } from "../../forms/schema";
import { paths } from "../../paths";

export function ChangeForm(): ReactElement {
  const path = { submissionId: useId() };
  const { submission, check } = useRead("submission", () =>
    body(api.GET("/form-submissions/{submissionId}", { params: { path } })),
  );
  const { form, etag, caseId, createdAt } = submission;
  const { title, schema } = usePolicy(`form ${form}`, () =>
    body(api.GET("/forms/{form}", { params: { path: { form } } })),
  );
  const back = paths.submittedForm(path.submissionId);
  const stored = submission.content as Values;

  async function save({ refuseIfUnusual, ...answers }: Values, header: Guards): Promise<Saved> {
    const saved = await body(
      api.PATCH("/form-submissions/{submissionId}", {
        params: { path, header },
        body: { content: patchOf(stored, answers), refuseIfUnusual: !!refuseIfUnusual },
      }),
    );
    return {
      to: caseId ? paths.child(caseId) : back,
      message: "The form is saved.",
      warnings: [...saved.warnings, ...saved.check.findings],
    };
  }

  return (
    <Page title="Complete or correct a form" caption={`${title} of ${day(createdAt)}`} back={[back, "Form"]}>
      <Offered by={submission} operation="updateFormSubmission">
        <Findings findings={check.findings} />
        <Form
          schema={schema}
          stored={stored}
          etag={etag}
          within="/content"
          button="Save the form"
          cancel={back}
          asksIfUnusual
          save={save}
        />
      </Offered>
    </Page>
  );
}
