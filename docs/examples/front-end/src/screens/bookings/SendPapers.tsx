import type { WidgetProps } from "@rjsf/utils";
import { createContext, type ReactElement, type ReactNode, use, useState } from "react";
import { useBooking } from "../../api/read";
import { causeOf, mistake, partlySaved } from "../../api/refusal";
import type { Api } from "../../api/types";
import { count } from "../../format";
import { ID_PREFIX } from "../../forms/errors";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { fieldsOf, object, type Schema, text } from "../../forms/schema";
import { paths } from "../../paths";
import { BookingPage } from "./BookingPage";
import { paperName, toSend } from "./Papers";
import { ARRIVAL, PLACE, sendPaper } from "./sending";
import { type Upload, useUploads } from "./useUpload";

interface Answers {
  receivedAt?: string;
  /** The answers for each entry of the checklist. */
  papers?: Record<string, Partial<Api["PaperSubmission"]>>;
}

const Uploads = createContext<((id: string) => Upload) | undefined>(undefined);

/** Sends several papers of a booking, one request each: those for which the user gives a file, or says where they are kept. */
export function SendPapers(): ReactElement {
  const view = useBooking();
  const to = paths.booking(view.id);
  const uploads = useUploads();
  const [sent, setSent] = useState<{ document: string; warnings: { message: string }[] }[]>([]);
  const entries = toSend(view.checklist).filter((entry) => sent.every(({ document }) => document !== entry.document));
  const fileOf = (document: string): Upload => uploads(`${ID_PREFIX}.papers.${document}.file`);
  const sections = Object.fromEntries(entries.map((entry) => [entry.document, sectionOf(entry)]));
  const schema = object<Answers>({ receivedAt: ARRIVAL, papers: { type: "object", properties: sections } });
  const widgets = Object.fromEntries(entries.map(({ document }) => [document, { file: { "ui:widget": FileField } }]));

  async function save({ receivedAt, papers = {} }: Answers, guards: Guards): Promise<Saved> {
    const given = entries.filter(({ document }) => fileOf(document).hasFile || papers[document]?.reference);
    if (given.length === 0) throw new Error("Choose a file for at least one paper, or say where it is kept.");
    for (const { document } of entries) {
      const { document: kind, ...answers } = papers[document] ?? {};
      if (given.some((entry) => entry.document === document)) {
        if (!kind && document.includes("|")) throw mistake(`/papers/${document}/document`, "Choose which one it is.");
      } else if (Object.keys(answers).length > 0) {
        const message = `Choose a file for “${paperName(document)}”, say where it is kept, or clear its answers.`;
        throw mistake(`/papers/${document}/reference`, message);
      }
    }
    const done = [...sent];
    const refusals: string[] = [];
    for (const { document } of given) {
      const submission = { document, ...papers[document], receivedAt };
      try {
        const warnings = await sendPaper(
          view,
          submission,
          fileOf(document),
          `${guards["Idempotency-Key"]}-${document}`,
        );
        done.push({
          document,
          warnings: warnings.map(({ message }) => ({ message: `${paperName(document)}: ${message}` })),
        });
      } catch (failure) {
        refusals.push(`${paperName(document)}: ${causeOf(failure)}`);
      }
    }
    const message = `Sent: ${count(done.length, "paper")}.`;
    if (refusals.length === 0) return { to, message, warnings: done.flatMap(({ warnings }) => warnings) };
    setSent(done);
    throw partlySaved([message, ...refusals]);
  }

  return (
    <BookingPage title="Send several papers" operation="submitPaperwork">
      {entries.length === 0 ? (
        <p>No paper is missing.</p>
      ) : (
        <Uploads value={uploads}>
          <p className="narrow">Leave out the papers that you do not have yet.</p>
          <Form schema={schema} uiSchema={{ papers: widgets }} button="Send the papers" cancel={to} save={save} />
        </Uploads>
      )}
    </BookingPage>
  );
}

/** The fields for one paper: its file, where it is kept, and the council's own questions. */
function sectionOf({ document, schema }: Api["ChecklistEntryView"]): Schema {
  const { document: kind, ...questions } = fieldsOf(schema ?? undefined);
  const properties = {
    ...(document.includes("|") && { document: kind }),
    file: text("File"),
    reference: PLACE,
    ...questions,
  };
  return { type: "object", title: paperName(document), properties };
}

/** A file is not among the form's values, which are JSON. */
function FileField({ id }: WidgetProps): ReactNode {
  return use(Uploads)?.(id).field;
}
