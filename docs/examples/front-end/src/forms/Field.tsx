import { type ReactElement, type ReactNode, use } from "react";
import { inWords } from "../format";
import { FormErrors } from "./errors";
import { type Schema, titleOf } from "./schema";

interface Props {
  id: string;
  schema: Schema;
  /** The title for a field whose schema has none. */
  label?: string;
  required?: boolean;
  /** "group" is for several controls, "section" for several fields, and "none" for a control with its own label. */
  as?: "label" | "group" | "section" | "none";
  children?: ReactNode;
}

/** A field's title, hint and errors, around its controls. */
export function Field({ id, schema, label, required, as = "label", children }: Props): ReactElement {
  const errors = use(FormErrors).filter((error) => error.id === id);
  // The library calls the items of a list "visits-0", "visits-1" and so on.
  const own = id.match(/\.(\d+)$/)?.[1];
  const title = `${titleOf(schema) || (own ? `Number ${Number(own) + 1}` : inWords(label ?? ""))}${required || as === "section" ? "" : " (optional)"}`;
  const hint = schema.title && schema.description !== schema.title && schema.description;
  const content = (
    <>
      <div id={`${id}-notes`}>
        {hint && <div className="govuk-hint">{hint}</div>}
        {errors.map(({ message }) => (
          <p className="govuk-error-message" key={message}>
            <span className="govuk-visually-hidden">Error:</span> {message}
          </p>
        ))}
      </div>
      {children}
    </>
  );
  return (
    <div className={`govuk-form-group${errors.length > 0 ? " govuk-form-group--error" : ""}`}>
      {as === "label" && (
        <label className="govuk-label" htmlFor={id}>
          {title}
        </label>
      )}
      {as === "label" || as === "none" ? (
        content
      ) : (
        <fieldset className="govuk-fieldset" id={id} aria-describedby={`${id}-notes`}>
          <legend className={`govuk-fieldset__legend${as === "section" ? " govuk-fieldset__legend--s" : ""}`}>
            {title}
          </legend>
          {content}
        </fieldset>
      )}
    </div>
  );
}
