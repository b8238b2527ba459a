// Builds the JSON Schema of a form that the server does not supply, and reads the forms that it does.
import type { RJSFSchema } from "@rjsf/utils";
import type { Api } from "../api/types";
import { inWords } from "../format";

export type Schema = RJSFSchema;
export type Values = Record<string, unknown>;
export type Choices<Code extends string = string> = [code: Code, label: string][];

export const text = (title: string, description?: string): Schema => ({ type: "string", title, description });
export const longText = (title: string, description?: string): Schema => ({
  ...text(title, description),
  maxLength: 20_000,
});
export const date = (title: string, description?: string): Schema => ({ ...text(title, description), format: "date" });
export const dateAndTime = (title: string, description?: string): Schema => ({
  ...text(title, description),
  format: "date-time",
});
export const time = (title: string): Schema => ({ ...text(title), format: "time" });
export const number = (title: string): Schema => ({ type: "integer", title });
export const tick = (title: string): Schema => ({ type: "boolean", title, default: false });

/** A list of names. Make the field required, so that it begins with one row. A row that stays empty is not sent. */
export function names(title: string, description?: string): Schema {
  return { type: "array", title, description, minItems: 1, items: text("Name") };
}

export function oneOf(title: string, choices: Choices, description?: string): Schema {
  return { ...text(title, description), oneOf: choices.map(([code, label]) => ({ const: code, title: label })) };
}

/** A menu whose choices are under headings. */
export function grouped(title: string, groups: Record<string, Choices>, description?: string): Schema {
  const choices = Object.entries(groups).flatMap(([heading, group]) =>
    group.map(([code, label]) => ({ const: code, title: label, description: heading })),
  );
  return { ...text(title, description), oneOf: choices, format: "menu" };
}

export function anyOf(title: string, choices: Choices): Schema {
  return { type: "array", title, uniqueItems: true, items: oneOf(title, choices) };
}

/** Questions for some fields of a request. A field that is `false` is left out. */
export type Fields<Body> = { [Name in keyof Body]?: Schema | false };

/** The default type of a request. It has no real field, so a call that does not name its request's type fails to compile. */
type Unnamed = { nameTheTypeOfTheRequest: never };

/** A form, or a group of fields, such as `object<Api["ChangeReason"]>({ reason: text("Reason") })`. */
export function object<Body = Unnamed>(
  fields: NoInfer<Fields<Body>>,
  required: NoInfer<keyof Body & string>[] = [],
): Schema {
  const entries = Object.entries(fields).filter(([, field]) => field);
  return { type: "object", properties: Object.fromEntries(entries) as Record<string, Schema>, required };
}

export function fieldsOf(schema: Schema | undefined): Record<string, Schema> {
  return (schema?.properties ?? {}) as Record<string, Schema>;
}

/** The schema of a field of an object, or of an item of a list. */
export function partOf(schema: Schema | undefined, name: string): Schema | undefined {
  return schema?.type === "array" ? (schema.items as Schema) : fieldsOf(schema)[name];
}

export function titleOf(schema: Schema | undefined): string {
  return schema?.title ?? schema?.description ?? "";
}

/** The label of one of a field's choices. */
export function choiceOf(schema: Schema | undefined, value: unknown): string | undefined {
  if (schema?.enum) return inWords(String(value));
  return (schema?.oneOf as Schema[] | undefined)?.find((choice) => choice.const === value)?.title;
}

/** The form without the fields that its screen fills in. */
export function without<Body = Unnamed>(schema: Schema, ...names: NoInfer<keyof Body>[]): Schema {
  const kept = Object.entries(fieldsOf(schema)).filter(([name]) => !names.some((one) => one === name));
  return { ...schema, properties: Object.fromEntries(kept) };
}

/** A copy of the form, with each field changed by a function. */
export function mapFields(schema: Schema, change: (field: Schema, name: string) => Schema): Schema {
  if (schema.items) return { ...schema, items: mapFields(schema.items as Schema, change) };
  if (!schema.properties) return schema;
  const fields = Object.entries(fieldsOf(schema)).map(([name, field]) => [
    name,
    change(mapFields(field, change), name),
  ]);
  return { ...schema, properties: Object.fromEntries(fields) };
}

/** A fact can be given in several shapes, such as a date or a record with a date. Staff are asked for the first. */
export function simplest(schema: Schema): Schema {
  const { anyOf: some, oneOf: one, ...rest } = schema;
  const shapes = (some ?? one ?? []) as Schema[];
  const codes = shapes.filter((shape) => "const" in shape);
  if (codes.length > 0) return { ...rest, oneOf: codes };
  if (shapes[0]) return simplest({ ...shapes[0], ...rest });
  const plain = { ...rest, type: [schema.type].flat()[0] };
  return plain.items ? { ...plain, items: simplest(plain.items as Schema) } : mapFields(plain, simplest);
}

/** A list of fixed choices is shown as tick boxes. */
export function withTickBoxes(field: Schema): Schema {
  const items = field.items as Schema | undefined;
  const hasChoices = items?.enum ?? (items?.oneOf as Schema[] | undefined)?.every((choice) => "const" in choice);
  return hasChoices ? { ...field, uniqueItems: true } : field;
}

/** The values with which a form begins. */
export function defaultsOf(schema: Schema): Values {
  const values = Object.entries(fieldsOf(schema)).map(([name, field]) => [name, field.default ?? defaultsOf(field)]);
  return Object.fromEntries(values.filter(([, value]) => !isBlank(value)));
}

/** The form that a record offers for an operation. */
export function formFor(
  forms: Api["OperationForm"][] | null | undefined,
  operation: Api["Operation"],
): Schema | undefined {
  return forms?.find((form) => form.operation === operation)?.schema;
}

/** The answers to send: without blanks, and without fields that the form does not have. */
export function answersOf(schema: Schema, values: Values): Values {
  // A condition can add fields that are not among the properties.
  const answers: Values = schema.if || schema.allOf || schema.oneOf || schema.anyOf ? { ...values } : {};
  for (const [name, field] of Object.entries(fieldsOf(schema))) {
    const answer = field.readOnly ? (field.default ?? values[name]) : answerOf(field, values[name]);
    if (!isBlank(answer)) answers[name] = answer;
    else if (schema.required?.includes(name) && field.type === "array") answers[name] = [];
    else if (schema.required?.includes(name) && field.type === "object") answers[name] = {};
    else delete answers[name];
  }
  return answers;
}

function answerOf(field: Schema, value: unknown): unknown {
  if (Array.isArray(value))
    return value.map((item) => answerOf(partOf(field, "") ?? {}, item)).filter((item) => !isBlank(item));
  return field.properties ? answersOf(field, (value ?? {}) as Values) : value;
}

/** The merge patch that turns the stored answers into these: a cleared answer is sent as null. */
export function patchOf(stored: Values, answers: Values): Values {
  const changes = Object.entries(stored).map(([name, old]) => {
    const now = answers[name];
    return [name, isRecord(old) && isRecord(now) ? patchOf(old, now) : (now ?? null)];
  });
  return { ...answers, ...Object.fromEntries(changes) };
}

function isRecord(value: unknown): value is Values {
  return typeof value === "object" && !!value && !Array.isArray(value);
}

export function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

export function isBlank(value: unknown): boolean {
  return value == null || value === "" || (typeof value === "object" && Object.keys(value).length === 0);
}
