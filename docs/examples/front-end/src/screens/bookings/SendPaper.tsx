import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { choices, label } from "../../api/council";
import { useBooking } from "../../api/read";
import { mistake, Refusal } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, type Fields, object, oneOf, type Schema, text, without } from "../../forms/schema";
import { BookingPage } from "./BookingPage";
import { paperName, ToApprove } from "./Papers";
import { useUpload } from "./useUpload";

const PLACE = {
  reference: text("Where the paper is kept, if you send no file", "For example, its reference in your case system."),
} satisfies Fields<Api["PaperSubmission"]>;
const ANY_PAPER = object<Api["PaperSubmission"]>({ document: oneOf("Paper", choices("documents")) }, ["document"]);

/** The key for the next attempt of a form whose paper was withdrawn. With its own key it would get that paper again. */
const laterKeys = new Map<string, string>();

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
  const { id: bookingId, checklist, papers: before } = useBooking();
  const to = `/bookings/${bookingId}`;
  const file = useUpload();
  // An approval is about a paper that is already in.
  const { awaits, textVersion } = checklist.find(({ document }) => document === code) ?? {};
  const isApproval = Boolean(awaits);
  const schema = { ...form, properties: { ...form.properties, ...(!isApproval && PLACE) } };

  async function save(answers: Partial<Api["PaperSubmission"]>, guards: Guards): Promise<Saved> {
    const key = guards["Idempotency-Key"];
    const header = { "Idempotency-Key": laterKeys.get(key) ?? key };
    if (!isApproval && !file.hasFile && !answers.reference) {
      throw mistake("/reference", "Choose a file, or say where the panel can read the paper.");
    }
    const submission: Api["PaperSubmission"] = { document: code, ...answers, textVersion };
    const { papers } = await body(
      api.POST("/bookings/{bookingId}/papers", { params: { path: { bookingId }, header }, body: submission }),
    );
    const paper = papers.findLast(({ document }) => document === submission.document);
    if (!file.hasFile || !paper) return { to, message: "The paper is recorded." };
    try {
      return { to, message: "The paper and its file are saved.", warnings: await file.send(paper) };
    } catch (failure) {
      const cause = failure instanceof Refusal ? (failure.problem.errors?.[0]?.message ?? failure.message) : "";
      const isGone = before.every(({ id }) => id !== paper.id) && (await withdraw(paper));
      if (isGone) laterKeys.set(key, crypto.randomUUID());
      const state = isGone ? "The paper is not sent." : "The paper is recorded, but its file is not.";
      throw new Error(`${state} ${cause}`, { cause: failure });
    }
  }

  return (
    <>
      {isApproval && (
        <div className="govuk-inset-text">
          <p>The paper is in. To approve it, tick "{label("roles", awaits)}" under "Approved by". You need no file.</p>
          <ToApprove papers={before} documents={code.split("|")} />
        </div>
      )}
      <Form name={code} schema={schema} button="Send the paper" cancel={to} save={save}>
        {file.field}
      </Form>
    </>
  );
}

/** Takes back a paper that did not get its file. Without a connection it stays, and the next attempt gives it the file. */
function withdraw({ id: paperId, etag }: Api["PaperView"]): Promise<boolean> {
  const params = { path: { paperId }, header: { "If-Match": etag } };
  return api.POST("/papers/{paperId}/withdrawal", { params, body: { reason: "Its file did not arrive." } }).then(
    () => true,
    () => false,
  );
}
