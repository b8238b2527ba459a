import { Validator } from "@cfworker/json-schema";
// The package's index would also import the Ajv validator.
import JsonSchemaForm from "@rjsf/core/lib/components/Form.js";
import type { UiSchema, ValidatorType } from "@rjsf/utils";
import type { ReactElement, ReactNode } from "react";
import { type FormError, FormErrors, ID_PREFIX } from "./errors";
import { answersOf, mapFields, type Schema, type Values, withTickBoxes } from "./schema";
import * as layout from "./templates";
import { Input, Select, Time, YesOrNo } from "./widgets";

/**
 * The server validates the answers. The form only needs to know which conditional fields apply. The library's usual
 * validator compiles code for that, which a strict content security policy forbids.
 */
const validator: ValidatorType = {
  validateFormData: () => ({ errors: [], errorSchema: {} }),
  rawValidation: () => ({}),
  isValid: (schema, values) => new Validator(schema as object).is(JSON.parse(JSON.stringify(values ?? {}))),
};

/** Without these settings the library chooses answers for the user, such as "All members agreed". */
const DEFAULTS = { constAsDefaults: "never", arrayMinItems: { populate: "requiredOnly" } } as const;
const templates = { ...layout, BaseInputTemplate: Input };
const widgets = { CheckboxWidget: YesOrNo, SelectWidget: Select, TimeWidget: Time, menu: Select };

interface Props {
  schema: Schema;
  uiSchema?: UiSchema;
  /** The current answers. A new form must begin with `defaultsOf(schema)`. */
  values: Values;
  errors: FormError[];
  onChange(values: Values, isByUser: boolean): void;
  onSubmit(answers: Values): void;
  children: ReactNode;
}

/** Shows the fields of a JSON Schema. */
export function SchemaForm({ schema, uiSchema, values, errors, onChange, onSubmit, children }: Props): ReactElement {
  return (
    <FormErrors value={errors}>
      <JsonSchemaForm
        schema={mapFields(schema, (field) => withTickBoxes(withoutDefault(field)))}
        uiSchema={uiSchema}
        formData={values}
        validator={validator}
        templates={templates}
        widgets={widgets}
        idPrefix={ID_PREFIX}
        idSeparator="."
        // Otherwise the browser stores what was typed, to suggest it later.
        autoComplete="off"
        noHtml5Validate
        experimental_defaultFormStateBehavior={DEFAULTS}
        onChange={({ formData }, id) => onChange(formData ?? {}, id !== undefined)}
        onSubmit={({ formData }) => onSubmit(answersOf(schema, formData ?? {}))}
      >
        {children}
      </JsonSchemaForm>
    </FormErrors>
  );
}

/** Removes a field's default, which the library would merge into the answers again, such as into each new row of a list. */
function withoutDefault(field: Schema): Schema {
  const { default: _, ...rest } = field;
  return field.type === "boolean" || field.readOnly ? field : rest;
}
