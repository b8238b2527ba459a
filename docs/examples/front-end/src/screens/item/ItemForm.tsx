import { useQueryClient } from "@tanstack/react-query";
import { type ReactElement, useRef, useState } from "react";
import { useLocation } from "react-router";
import { Refusal } from "../../api/refusal";
import { Link, useNavigate } from "../../components/links";
import { announce } from "../../components/Notice";
import { listOf, nameOf } from "../../format";
import { Answers } from "../../forms/Answers";
import { drafts } from "../../forms/drafts";
import { errorsOf, type FormError, ID_PREFIX } from "../../forms/errors";
import { ErrorSummary } from "../../forms/ErrorSummary";
import { answersOf, fieldsOf, isBlank, isSame, type Schema } from "../../forms/schema";
import { SchemaForm } from "../../forms/SchemaForm";
import { type Address, paths, visited } from "../../paths";
import { outcomesOf, withOvertaken } from "./outcomes";
import { layoutOf, questions, recordedOf } from "./questions";
import type { Item } from "./reads";
import { type ItemDraft, Saving } from "./saving";

const UNRECORDED =
  "What you typed for the decision is not saved. It stays on the item until you choose an outcome or discard it.";

/** The form of an agenda item. Unlike `Form`, it saves several records, and its questions depend on the chosen outcome. */
export function ItemForm({ item }: { item: Item }): ReactElement | null {
  const { pathname } = useLocation();
  const address = `${pathname}#`;
  const navigate = useNavigate();
  const reads = useQueryClient();
  const [draft, setDraft] = useState<ItemDraft>(() => {
    const recorded = recordedOf(item);
    const blank = { schema: {}, values: recorded, etag: item.hearing.etag, idempotencyKey: crypto.randomUUID() };
    return withCurrentCarers({ recorded, ...(drafts.get(address) ?? blank) }, recorded.decision?.carers);
  });
  const [errors, setErrors] = useState<FormError[]>([]);
  const [isSaving, setSaving] = useState(false);
  // The second click of a double click can come before the next render.
  const isSending = useRef(false);
  const stays = useRef(false);

  const offered = outcomesOf(item.view, item.hearing);
  const outcomes = withOvertaken(offered, draft.outcome, draft.values.outcome);
  const chosen = outcomes.find(({ key }) => key === draft.values.outcome);
  const schema = questions(item, outcomes, draft.values);
  // The user has chosen "No decision yet", or a colleague has decided while they typed.
  const isSetAside = hasTypedDecision(draft) && !chosen;
  const child = nameOf(item.view.booking.child);

  function keep(changed: ItemDraft): void {
    const outcome = offered.find(({ key }) => key === changed.values.outcome) ?? changed.outcome;
    const kept = { ...changed, outcome, schema, title: `Agenda item, ${child}` };
    drafts.set(address, kept);
    setDraft(kept);
  }

  async function submit(): Promise<void> {
    if (isSending.current) return;
    const unfinished = halfTyped();
    if (unfinished.length > 0) return setErrors(unfinished);
    isSending.current = true;
    setSaving(true);
    const saving = new Saving(item, draft);
    try {
      const isDecided = await saving.all();
      const { saved, warnings } = saving;
      if (isSetAside && offered.length > 0) {
        keep(saving.draft);
        warnings.push({ message: UNRECORDED });
      } else {
        drafts.delete(address);
      }
      const message = saved.length > 0 ? `Saved for ${child}: ${listOf(saved)}.` : `Nothing changed for ${child}.`;
      // Each warning names the child, because it is shown on the next child's screen.
      announce({ message, warnings: warnings.map((one) => ({ ...one, message: `${child}: ${one.message}` })) });
      const isShared = isDecided && draft.values.decidesForSiblings === true && item.hearing.canShare;
      await navigate(stays.current ? visited({ pathname }) : next(item, isShared), { replace: stays.current });
    } catch (failure) {
      const isReused = failure instanceof Refusal && failure.problem.code === "key_reused";
      keep({ ...saving.draft, ...(isReused && { idempotencyKey: crypto.randomUUID() }) });
      await reads.invalidateQueries();
      const saved = saving.saved.length > 0 ? [`Saved: ${listOf(saving.saved)}. The rest is not saved yet.`] : [];
      setErrors([...saved.map((message) => ({ message })), ...errorsIn(saving.part, failure, schema, item)]);
      isSending.current = false;
      setSaving(false);
    }
  }

  if (isBlank(fieldsOf(schema)) && !isSetAside) return null;
  return (
    <div className="narrow item">
      {errors.length > 0 && <ErrorSummary errors={errors} />}
      <SchemaForm
        schema={schema}
        uiSchema={layoutOf(chosen)}
        values={draft.values}
        errors={errors}
        onChange={(values, isByUser) => isByUser && keep({ ...draft, values: { ...draft.values, ...values } })}
        onSubmit={submit}
      >
        {isSetAside && (
          <section className="govuk-inset-text">
            <h2 className="govuk-heading-s">What you had typed for the decision</h2>
            <Answers schema={draft.outcome?.schema} value={draft.values.decision} />
            {offered.length > 0 && (
              <p>
                It is saved only with an outcome.{" "}
                <button
                  type="button"
                  className="link"
                  onClick={() => keep({ ...draft, values: { ...draft.values, decision: draft.recorded.decision } })}
                >
                  Discard it
                </button>
              </p>
            )}
          </section>
        )}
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
          <Link className="govuk-link" to={paths.sitting(item.sitting.id)} onClick={() => drafts.delete(address)}>
            Cancel
          </Link>
        </div>
      </SchemaForm>
    </div>
  );
}

/** Updates a draft with the booking's current carers, which may have been corrected since. Names typed into this form stay. */
function withCurrentCarers(draft: ItemDraft, carers: unknown): ItemDraft {
  const { values, recorded } = draft;
  const isUntouched = isSame(values.decision?.carers, recorded.decision?.carers);
  return {
    ...draft,
    values: isUntouched ? { ...values, decision: { ...values.decision, carers } } : values,
    recorded: { ...recorded, decision: { ...recorded.decision, carers } },
  };
}

function hasTypedDecision({ outcome, values, recorded }: ItemDraft): boolean {
  const form = outcome?.schema ?? {};
  return !isSame(answersOf(form, values.decision ?? {}), answersOf(form, recorded.decision ?? {}));
}

/** The next child on the agenda, or after the last one the sitting. */
function next({ view, agenda, siblings, sitting }: Item, skipsSiblings: boolean): Address {
  const place = agenda.findIndex(({ bookingId }) => bookingId === view.id);
  const entry = agenda.find((one, index) => place >= 0 && index > place && !(skipsSiblings && siblings.includes(one)));
  return entry ? paths.agendaItem(entry.bookingId) : paths.sitting(sitting.id);
}

/** A date that is half typed has no value, and would be dropped in silence. */
function halfTyped(): FormError[] {
  return [...document.querySelectorAll<HTMLInputElement>(`input[id^=${ID_PREFIX}]`)]
    .filter((input) => input.validity.badInput)
    .map(({ id, labels }) => ({ id, title: labels?.[0]?.innerText, message: "Complete this answer, or clear it." }));
}

/**
 * Maps the errors of one request to the fields of the whole form, and replaces the ids of siblings' bookings with their
 * names.
 */
function errorsIn(part: string, failure: unknown, schema: Schema, { siblings }: Item): FormError[] {
  if (!(failure instanceof Refusal)) return errorsOf(failure, schema, "");
  const outside: Record<string, string> = { "/outcome": "/outcome", "/forSiblings": "/decidesForSiblings", "": "" };
  const errors = failure.problem.errors?.map((error) => ({
    ...error,
    pointer: outside[error.pointer] ?? part + error.pointer.replace(/^\/(entries\/0|content)\b/, ""),
    message: siblings.reduce((text, one) => text.replace(`Booking ${one.bookingId}`, nameOf(one)), error.message),
  }));
  return errorsOf(new Refusal(failure.status, { ...failure.problem, errors }), schema, "");
}
