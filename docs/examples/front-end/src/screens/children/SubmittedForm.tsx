import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, useRead } from "../../api/read";
import { Button } from "../../components/Button";
import { Findings } from "../../components/Findings";
import { Page } from "../../components/Page";
import { day, joined, nameOf } from "../../format";
import { Answers } from "../../forms/Answers";
import { paths } from "../../paths";

export function SubmittedForm(): ReactElement {
  const submissionId = useId();
  const { submission, check } = useRead("submission", () =>
    body(api.GET("/form-submissions/{submissionId}", { params: { path: { submissionId } } })),
  );
  const { form, edition, caseId } = submission;
  const { title, schema } = useRead("form", () =>
    body(api.GET("/forms/{form}", { params: { path: { form }, query: { edition } } })),
  );
  const child = useRead("case", async () =>
    caseId ? body(api.GET("/cases/{caseId}", { params: { path: { caseId } } })) : null,
  );
  return (
    <Page
      title="Form"
      heading={title}
      caption={joined([nameOf(child), `Filled in on ${day(submission.createdAt)}`], " · ")}
      back={caseId ? [paths.child(caseId), nameOf(child)] : undefined}
    >
      <div className="govuk-button-group">
        <Button to={paths.changeForm(submissionId)} when={submission.operations.includes("updateFormSubmission")}>
          Complete or correct this form
        </Button>
      </div>
      <Findings findings={check.findings} />
      <Answers schema={schema} value={submission.content} />
    </Page>
  );
}
