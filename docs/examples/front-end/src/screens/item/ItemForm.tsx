import { useQueryClient } from "@tanstack/react-query";
import { type ReactElement, useRef, useState } from "react";
import { Link, useLocation, useNavigate } from "react-router";
import { Refusal } from "../../api/refusal";
import { announce } from "../../components/Notice";
import { nameOf } from "../../format";
import { Answers } from "../../forms/Answers";
import { drafts } from "../../forms/drafts";
import { errorsOf, type FormError, ID_PREFIX } from "../../forms/errors";
import { ErrorSummary } from "../../forms/ErrorSummary";
import { fieldsOf, isBlank, type Schema } from "../../forms/schema";
import { SchemaForm } from "../../forms/SchemaForm";
import { outcomesOf } from "./outcomes";
import { questions, recordedOf, UI, UNDECIDED } from "./questions";
import type { Item } from "./reads";
import { type ItemDraft, Saving } from "./saving";

const LIST = new Intl.ListFormat("en-GB");

/** Unlike `Form`, it saves several records, and its questions follow the chosen outcome. */
export function ItemForm({ item }: { item: Item }): ReactElement | null {
  const { pathname } = useLocation();
  const address = `${pathname}#`;
  const navigate = useNavigate();
  const reads = useQueryClient();
  const [draft, setDraft] = useState<ItemDraft>(() => {
    const recorded = recordedOf(item);
    const blank = { schema: {}, values: recorded, etag: item.hearing.etag, idempotencyKey: crypto.randomUUID() };
    return { recorded, ...(drafts.get(address) ?? blank) };
  });
  const [errors, setErrors] = useState<FormError[]>([]);
  const [isSaving, setSaving] = useState(false);
  // The second click of a double click can come before the next render.
  const isSending = useRef(false);
  const stays = useRef(false);

  const outcomes = outcomesOf(item.view, item.hearing);
  const chosen = outcomes.find(({ key }) => key === draft.values.outcome);
  const schema = questions(item, outcomes, draft.values);
  // A colleague may have decided while the user typed, or the quorum may be lost.
  const isOvertaken = !chosen && draft.values.outcome !== UNDECIDED;
  const child = nameOf(item.view.booking.child);

  function keep(changed: ItemDraft): void {
    const isShown = outcomes.some(({ key }) => key === changed.values.outcome) || changed.values.outcome === UNDECIDED;
    const form = isShown ? questions(item, outcomes, changed.values) : changed.schema;
    const kept = { ...changed, schema: form, title: `Agenda item, ${child}` };
    drafts.set(address, kept);
    setDraft(kept);
  }

  async function submit(): Promise<void> {
    if (isSending.current) return;
    const unfinished = halfTyped();
    if (isOvertaken && outcomes.length > 0) {
      unfinished.push({ id: `${ID_PREFIX}.outcome`, message: "Your outcome is no longer possible. Choose another." });
    }
    if (unfinished.length > 0) return setErrors(unfinished);
    isSending.current = true;
    setSaving(true);
    const saving = new Saving(item, draft);
    try {
      await saving.all(chosen);
      drafts.delete(address);
      const { saved, warnings } = saving;
      const message = saved.length > 0 ? `Saved for ${child}: ${LIST.format(saved)}.` : `Nothing changed for ${child}.`;
      // The next screen is another child's.
      announce({ message, warnings: warnings.map((one) => ({ ...one, message: `${child}: ${one.message}` })) });
      const isShared = chosen !== undefined && draft.values.decidesForSiblings === true && item.hearing.canShare;
      await navigate(stays.current ? pathname : next(item, isShared), { replace: stays.current });
    } catch (failure) {
      const isReused = failure instanceof Refusal && failure.problem.code === "key_reused";
      keep({ ...saving.draft, ...(isReused && { idempotencyKey: crypto.randomUUID() }) });
      await reads.invalidateQueries();
      const saved = saving.saved.length > 0 ? [`Saved: ${LIST.format(saving.saved)}. The rest is not saved yet.`] : [];
      setErrors([...saved.map((message) => ({ message })), ...errorsIn(saving.part, failure, schema, item)]);
      isSending.current = false;
      setSaving(false);
    }
  }

  if (isBlank(fieldsOf(schema)) && !isOvertaken) return null;
  return (
    <div className="narrow item">
      {errors.length > 0 && <ErrorSummary errors={errors} />}
      {isOvertaken && (
        <section className="govuk-inset-text">
          <h2 className="govuk-heading-s">What you had typed for the decision</h2>
          <Answers schema={fieldsOf(draft.schema).decision} value={draft.values.decision} />
        </section>
      )}
      <SchemaForm
        schema={schema}
        uiSchema={UI}
        values={draft.values}
        errors={errors}
        onChange={(values, isByUser) => isByUser && keep({ ...draft, values: { ...draft.values, ...values } })}
        onSubmit={submit}
      >
        <div className="govuk-button-group">
          <button className="govuk-button" aria-disabled={isSaving} onClick={() => (stays.current = false)}>
            {isSaving ? "Saving…" : "Save and next"}
          </button>
          <button
            className="govuk-button govuk-button--secondary"
            aria-disabled={isSaving}
            onClick={() => (stays.current = true)}
          >
            Save and stay
          </button>
          <Link className="govuk-link" to={`/sittings/${item.sitting.id}`} onClick={() => drafts.delete(address)}>
            Cancel
          </Link>
        </div>
      </SchemaForm>
    </div>
  );
}

/** The next child on the agenda, or after the last one the sitting. */
function next({ view, agenda, siblings, sitting }: Item, skipsSiblings: boolean): string {
  const place = agenda.findIndex(({ bookingId }) => bookingId === view.id);
  const entry = agenda.find((one, index) => place >= 0 && index > place && !(skipsSiblings && siblings.includes(one)));
  return entry ? `/bookings/${entry.bookingId}/decision` : `/sittings/${sitting.id}`;
}

/** A date that is half typed has no value, and would be dropped in silence. */
function halfTyped(): FormError[] {
  return [...document.querySelectorAll<HTMLInputElement>(`input[id^=${ID_PREFIX}]`)]
    .filter((input) => input.validity.badInput)
    .map(({ id, labels }) => ({ id, title: labels?.[0]?.innerText, message: "Complete this answer, or clear it." }));
}

/** The server's pointers are within the request of one part, and name a sibling by the id of their booking. */
function errorsIn(part: string, failure: unknown, schema: Schema, { siblings }: Item): FormError[] {
  if (!(failure instanceof Refusal)) return errorsOf(failure, schema, "");
  const outside: Record<string, string> = { "/outcome": "/outcome", "/forSiblings": "/decidesForSiblings", "": "" };
  const errors = failure.problem.errors?.map((error) => ({
    ...error,
    pointer: outside[error.pointer] ?? part + error.pointer.replace("/entries/0", ""),
    message: siblings.reduce((text, one) => text.replace(`Booking ${one.bookingId}`, nameOf(one)), error.message),
  }));
  return errorsOf(new Refusal(failure.status, { ...failure.problem, errors }), schema, "");
}
