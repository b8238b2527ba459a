import type { ReactElement } from "react";
import { choices, label } from "../../api/council";
import { useBooking } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, object, oneOf, type Schema, without } from "../../forms/schema";
import { paths } from "../../paths";
import { BookingPage } from "./BookingPage";
import { paperName, ToApprove } from "./Papers";
import { ARRIVAL, PLACE, sendPaper } from "./sending";
import { useUpload } from "./useUpload";

const ANY_PAPER = object<Api["PaperSubmission"]>({ document: oneOf("Paper", choices("documents")) }, ["document"]);

export function SendPaper(): ReactElement {
  const { checklist } = useBooking();
  const entries: Choices = checklist.map(({ document }) => [document, paperName(document)]);

  function form(code: string): ReactElement {
    const schema = checklist.find(({ document }) => document === code)?.schema;
    const isOnlyChoice = schema && !code.includes("|");
    return isOnlyChoice ? (
      <Paper code={code} schema={without<Api["PaperSubmission"]>(schema, "document")} />
    ) : (
      <Paper code={code} schema={schema ?? ANY_PAPER} />
    );
  }

  return (
    <BookingPage title="Send a paper" operation="submitPaperwork">
      <Choice title="Which paper?" choices={[...entries, ["other", "Another paper"]]} empty="">
        {form}
      </Choice>
    </BookingPage>
  );
}

function Paper({ code, schema: form }: { code: string; schema: Schema }): ReactElement {
  const view = useBooking();
  const to = paths.booking(view.id);
  const file = useUpload();
  // An approval is about a paper that is already in.
  const { awaits, textVersion } = view.checklist.find(({ document }) => document === code) ?? {};
  const isApproval = Boolean(awaits);
  const own = object<Api["PaperSubmission"]>(isApproval ? {} : { receivedAt: ARRIVAL, reference: PLACE });
  const schema = { ...form, properties: { ...form.properties, ...own.properties } };

  async function save(answers: Partial<Api["PaperSubmission"]>, guards: Guards): Promise<Saved> {
    if (!isApproval && !file.hasFile && !answers.reference) {
      throw mistake("/reference", "Choose a file, or say where the panel can read the paper.");
    }
    const submission: Api["PaperSubmission"] = { document: code, ...answers, textVersion };
    const warnings = await sendPaper(view, submission, file, guards["Idempotency-Key"]);
    return { to, message: file.hasFile ? "The paper and its file are saved." : "The paper is recorded.", warnings };
  }

  return (
    <>
      {isApproval && (
        <div className="govuk-inset-text">
          <p>The paper is in. To approve it, tick "{label("roles", awaits)}" under "Approved by". You need no file.</p>
          <ToApprove bookingId={view.id} papers={view.papers} documents={code.split("|")} />
        </div>
      )}
      <Form name={code} schema={schema} button="Send the paper" cancel={to} save={save}>
        {file.field}
      </Form>
    </>
  );
}
