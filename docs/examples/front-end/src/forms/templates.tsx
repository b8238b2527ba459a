// The layout of react-jsonschema-form's groups and lists.
import type {
  ArrayFieldItemTemplateProps,
  ArrayFieldTemplateProps,
  FieldTemplateProps,
  ObjectFieldTemplateProps,
} from "@rjsf/utils";
import { type MouseEvent, type ReactElement, type ReactNode, use } from "react";
import { flushSync } from "react-dom";
import { FormErrors } from "./errors";
import { Field } from "./Field";
import { titleOf } from "./schema";

/** Each control shows its own label. A fixed value is sent without being shown, unless it has a label. */
export function FieldTemplate({ schema, children }: FieldTemplateProps): ReactNode {
  return schema.readOnly && !schema.oneOf ? null : children;
}

/** The `ui:options` named `folded` lists the fields that few users need. */
export function ObjectFieldTemplate({
  fieldPathId,
  schema,
  uiSchema,
  properties,
}: ObjectFieldTemplateProps): ReactElement {
  const id = fieldPathId.$id;
  const names = (uiSchema?.["ui:options"]?.folded ?? []) as string[];
  const folded = properties.filter(({ name }) => names.includes(name) && !schema.required?.includes(name));
  const hasError = use(FormErrors).some((error) => folded.some(({ name }) => error.id?.startsWith(`${id}.${name}`)));
  const fields = (
    <>
      {properties.filter((field) => !folded.includes(field)).map(({ content }) => content)}
      {folded.length > 0 && (
        <details className="govuk-details" ref={(details) => void (details && hasError && (details.open = true))}>
          <summary className="govuk-details__summary">
            <span className="govuk-details__summary-text">More details</span>
          </summary>
          <div className="govuk-details__text">{folded.map(({ content }) => content)}</div>
        </details>
      )}
    </>
  );
  if (fieldPathId.path.length === 0 || properties.length === 0) return fields;
  return (
    <Field id={id} schema={schema} as={titleOf(schema) ? "section" : "none"}>
      {fields}
    </Field>
  );
}

export function ArrayFieldTemplate({
  fieldPathId,
  schema,
  title,
  items,
  required,
  canAdd,
  onAddClick,
}: ArrayFieldTemplateProps): ReactElement {
  function add(event: MouseEvent<HTMLButtonElement>): void {
    const button = event.currentTarget;
    flushSync(() => onAddClick(event));
    button.previousElementSibling?.querySelector<HTMLElement>("input, select, textarea")?.focus();
  }

  return (
    <Field id={fieldPathId.$id} schema={schema} label={title} required={required} as="group">
      {items}
      {canAdd && (
        <button type="button" id={`${fieldPathId.$id}-add`} className="link" onClick={add}>
          {items.length > 0 ? "Add another" : "Add"} <span className="govuk-visually-hidden">to {titleOf(schema)}</span>
        </button>
      )}
    </Field>
  );
}

export function ArrayFieldItemTemplate({ children, index, buttonsProps }: ArrayFieldItemTemplateProps): ReactElement {
  return (
    <div className="list-item">
      {children}
      <button type="button" className="link" onClick={buttonsProps.onRemoveItem}>
        Remove <span className="govuk-visually-hidden">number {index + 1}</span>
      </button>
    </div>
  );
}
