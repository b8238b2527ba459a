import type { UiSchema } from "@rjsf/utils";
import { useQueryClient } from "@tanstack/react-query";
import { type ReactElement, type ReactNode, useRef, useState } from "react";
import { useLocation } from "react-router";
import { Refusal, warningsOf } from "../api/refusal";
import { Link, useNavigate } from "../components/links";
import { announce } from "../components/Notice";
import { RETURN, useOrigin } from "../components/place";
import { joined } from "../format";
import type { Address } from "../paths";
import { Answers } from "./Answers";
import { preselected } from "./Choice";
import { Doubts } from "./Doubts";
import { type Draft, drafts } from "./drafts";
import { errorsOf, type FormError, ID_PREFIX } from "./errors";
import { ErrorSummary } from "./ErrorSummary";
import { defaultsOf, isBlank, type Schema, type Values } from "./schema";
import { SchemaForm } from "./SchemaForm";

/** The headers that make a request safe to repeat, and protect a colleague's changes. */
export interface Guards {
  "Idempotency-Key": string;
  "If-Match": string;
}

/** The screen to open after saving, unless the form was opened from a row of a list, and what to tell the user there. */
export interface Saved {
  to: Address;
  message: string;
  warnings?: { message: string; nextStep?: string | null }[] | null;
}

interface Props<Body> {
  /** Tells apart the forms that one screen can show. */
  name?: string;
  schema: Schema;
  uiSchema?: UiSchema;
  /** The stored values that the form changes. Default: the defaults of the schema. */
  stored?: Values;
  etag?: string;
  /** The pointer of the answers in the request, if they are not its whole body. */
  within?: string;
  button: string;
  cancel: Address;
  /** Returns what is unusual about the answers. The user must confirm it before they are saved. */
  doubts?(answers: Body): string[] | Promise<string[]>;
  /** The form to show, if some choices depend on other answers. */
  shownFor?(values: Partial<Body>): Schema;
  /** Adds `refuseIfUnusual` to the answers, so that the user confirms the server's warnings before they are saved. */
  asksIfUnusual?: boolean;
  /** `before` has the stored values that the user saw when they began. `isConfirmed` says that they chose to save anyway. */
  save(answers: Body, header: Guards, before: Body, isConfirmed: boolean): Promise<Saved>;
  /** For a screen that stays open, with the records that it has read, after the form is saved or cancelled. */
  inPlace?: { onSaved(saved: Saved): void; onCancel(): void };
  children?: ReactNode;
}

/** A form that saves once, and keeps what was typed until it is saved or cancelled. */
export function Form<Body>(props: Props<Body>): ReactElement {
  const address = `${useLocation().pathname}#${props.name ?? ""}`;
  return <DraftForm key={address} address={address} {...props} />;
}

function DraftForm<Body>(props: Props<Body> & { address: string }): ReactElement {
  const { address, schema, etag, within = "", children } = props;
  const stored = props.stored ?? defaultsOf(schema);
  const navigate = useNavigate();
  const { pathname } = useLocation();
  const origin = useOrigin();
  const reads = useQueryClient();
  const [draft, setDraft] = useState<Draft>(
    () =>
      drafts.get(address) ?? { schema, values: stored, recorded: stored, etag, idempotencyKey: crypto.randomUUID() },
  );
  const [errors, setErrors] = useState<FormError[]>([]);
  const [asked, setAsked] = useState<{ answers: Values; doubts: string[] }>();
  const [hasConflict, setConflict] = useState(false);
  const [isSaving, setSaving] = useState(false);
  // The second click of a double click can come before the next render.
  const isSending = useRef(false);

  function keep(change: Partial<Draft>): void {
    const title = joined(["h1", ".govuk-caption-l"].map((part) => document.querySelector(`main ${part}`)?.textContent));
    const changed = { ...(drafts.get(address) ?? draft), schema, title, choice: preselected(pathname), ...change };
    drafts.set(address, changed);
    setDraft(changed);
    setAsked(undefined);
  }

  async function submit(answers: Values, isConfirmed = false): Promise<void> {
    if (isSending.current) return;
    // A date that is half typed has no value, and would be dropped in silence.
    const unfinished = [...document.querySelectorAll<HTMLInputElement>(`input[id^=${ID_PREFIX}]`)].filter(
      (input) => input.validity.badInput,
    );
    if (unfinished.length > 0) {
      return setErrors(
        unfinished.map(({ id, labels }) => ({
          id,
          title: labels?.[0]?.innerText,
          message: "Complete this answer, or clear it.",
        })),
      );
    }
    isSending.current = true;
    setSaving(true);
    setAsked(undefined);
    try {
      const doubts = isConfirmed ? undefined : await props.doubts?.(answers as Body);
      if (doubts?.length) {
        setAsked({ answers, doubts });
        return stop([]);
      }
      const header = { "Idempotency-Key": draft.idempotencyKey, "If-Match": draft.etag ?? etag ?? "*" };
      const request = props.asksIfUnusual ? { ...answers, refuseIfUnusual: !isConfirmed } : answers;
      // The cast is safe, because the server validates the answers.
      const saved = await props.save(request as Body, header, draft.recorded as Body, isConfirmed);
      drafts.delete(address);
      if (props.inPlace) return props.inPlace.onSaved(saved);
      const about = document.querySelector("main .govuk-caption-l")?.textContent;
      const record = [origin, props.cancel].includes(saved.to) ? undefined : saved.to;
      announce({ ...saved, fromRow: origin ? { about, record } : undefined });
      await navigate(origin ?? saved.to, { replace: true, state: RETURN });
    } catch (failure) {
      const warnings = warningsOf(failure).map(({ message }) => message);
      if (warnings.length > 0) {
        setAsked({ answers, doubts: warnings });
        return stop([]);
      }
      await recover(failure);
      stop(errorsOf(failure, schema, within));
    }
  }

  function stop(causes: FormError[]): void {
    setErrors(causes);
    isSending.current = false;
    setSaving(false);
  }

  async function recover(failure: unknown): Promise<void> {
    const code = failure instanceof Refusal && failure.problem.code;
    if (code === "key_reused") keep({ idempotencyKey: crypto.randomUUID() });
    if (code !== "version_conflict") return;
    await reads.invalidateQueries();
    keep({ etag: undefined });
    setConflict(true);
  }

  return (
    <div className="narrow">
      {errors.length > 0 && <ErrorSummary errors={errors} />}
      {asked && <Doubts doubts={asked.doubts} onConfirm={() => submit(asked.answers, true)} />}
      {hasConflict && !isBlank(stored) && (
        <section className="govuk-inset-text">
          <h2 className="govuk-heading-s">The record now says</h2>
          <Answers schema={schema} value={stored} />
          <p>Your own answers are below. Saving them replaces this version.</p>
        </section>
      )}
      <SchemaForm
        schema={props.shownFor?.(draft.values as Partial<Body>) ?? schema}
        uiSchema={props.uiSchema}
        values={draft.values}
        errors={errors}
        onChange={(values, isByUser) =>
          isByUser ? keep({ values, etag: draft.etag ?? etag }) : setDraft((old) => ({ ...old, values }))
        }
        onSubmit={submit}
      >
        {children}
        <div className="govuk-button-group">
          <button className="govuk-button" aria-disabled={isSaving}>
            {isSaving ? "Saving…" : props.button}
          </button>
          <Link
            className="govuk-link"
            to={origin ?? props.cancel}
            state={RETURN}
            onClick={(event) => {
              drafts.delete(address);
              if (props.inPlace) event.preventDefault();
              props.inPlace?.onCancel();
            }}
          >
            Cancel
          </Link>
        </div>
      </SchemaForm>
    </div>
  );
}
