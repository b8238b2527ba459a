// The question at the top of a screen that decides which form it shows.
import { type ReactElement, type ReactNode, Suspense, useId, useState } from "react";
import { useLocation } from "react-router";
import { Failure } from "../components/Failure";
import type { Choices } from "./schema";

const MAX_RADIOS = 8;

/**
 * The chosen answers, by the address of their screen. They are not in the URL, because a code can reveal something
 * about a child.
 */
const chosen = new Map<string, string | undefined>();

/** Answers the question of another screen, before a link opens it. */
export function preselect(address: string, code: string | undefined): void {
  chosen.set(address, code);
}

export function preselected(address: string): string | undefined {
  return chosen.get(address);
}

interface Props<Code extends string> {
  title: string;
  choices: Choices<Code>;
  /** Needed if a screen has several such questions, for all but the first. */
  name?: string;
  /** The answer to begin with. */
  suggested?: NoInfer<Code>;
  /** What to say if there is nothing to choose. */
  empty: ReactNode;
  children(code: Code): ReactNode;
}

export function Choice<Code extends string>({
  title,
  choices,
  name = "",
  suggested,
  empty,
  children,
}: Props<Code>): ReactElement {
  const id = useId();
  const address = useLocation().pathname + name;
  const [answer, setAnswer] = useState(chosen.get(address));
  const codes = choices.map(([code]) => code);
  const code = codes.find((offered) => offered === answer) ?? (codes.length === 1 ? codes[0] : suggested);

  function choose(next: string): void {
    preselect(address, next);
    setAnswer(next);
  }

  if (choices.length === 0) return <p>{empty}</p>;
  return (
    <>
      <div className="govuk-form-group narrow">
        {choices.length > MAX_RADIOS ? (
          <>
            <label className="govuk-label govuk-label--s" htmlFor={id}>
              {title}
            </label>
            <select
              className="govuk-select"
              id={id}
              value={code ?? ""}
              onChange={(event) => choose(event.target.value)}
            >
              <option value="" disabled>
                Choose
              </option>
              {choices.map(([value, label]) => (
                <option key={value} value={value}>
                  {label}
                </option>
              ))}
            </select>
          </>
        ) : (
          <fieldset className="govuk-fieldset govuk-radios--small">
            <legend className="govuk-fieldset__legend govuk-fieldset__legend--s">{title}</legend>
            {choices.map(([value, label]) => (
              <div className="govuk-radios__item" key={value}>
                <input
                  className="govuk-radios__input"
                  type="radio"
                  id={id + value}
                  name={id}
                  checked={value === code}
                  onChange={() => choose(value)}
                />
                <label className="govuk-label govuk-radios__label" htmlFor={id + value}>
                  {label}
                </label>
              </div>
            ))}
          </fieldset>
        )}
      </div>
      <Failure key={code}>
        <Suspense fallback={<p aria-busy>Loading…</p>}>{code && children(code)}</Suspense>
      </Failure>
    </>
  );
}
