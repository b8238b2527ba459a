import { type MouseEvent, type ReactElement, useEffect, useRef } from "react";
import { joined } from "../format";
import type { FormError } from "./errors";

/** Takes the focus after each refusal, and links to the fields. */
export function ErrorSummary({ errors }: { errors: FormError[] }): ReactElement {
  const summary = useRef<HTMLDivElement>(null);
  useEffect(() => summary.current?.focus(), [errors]);
  return (
    <div className="govuk-error-summary" tabIndex={-1} ref={summary}>
      <div role="alert">
        <h2 className="govuk-error-summary__title">There is a problem</h2>
        <ul className="govuk-list govuk-error-summary__list">
          {errors.map(({ id, title, message }, index) => (
            <li key={index}>
              {id ? (
                <a href={`#${id}`} onClick={(event) => goTo(event, id)}>
                  {joined([title, message], ": ")}
                </a>
              ) : (
                message
              )}
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}

function goTo(event: MouseEvent, id: string): void {
  event.preventDefault();
  const field = document.getElementById(id);
  (field?.querySelector<HTMLElement>("input, select, textarea, button") ?? field)?.focus();
}
