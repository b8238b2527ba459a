// Puts each error of the server at its field.
import { createContext } from "react";
import { Refusal } from "../api/refusal";
import { prose } from "../format";
import { partOf, type Schema, titleOf, withTickBoxes } from "./schema";

/** A field's id is this prefix and its path, joined by full stops. */
export const ID_PREFIX = "field";

export interface FormError {
  message: string;
  /** The id and title of the field, if the error is about one. */
  id?: string;
  title?: string;
}

export const FormErrors = createContext<FormError[]>([]);

/** `within` is the pointer of the form's answers in the request, such as "/content". */
export function errorsOf(failure: unknown, schema: Schema, within: string): FormError[] {
  const causes = failure instanceof Refusal && [400, 409, 422].includes(failure.status) && failure.problem.errors;
  if (!causes || causes.length === 0 || failure.problem.code === "key_reused") {
    return [{ message: failure instanceof Error ? prose(failure.message) : "The form was not saved." }];
  }
  return causes.map(({ pointer, message }) => {
    const path = pointer.startsWith(within) ? pointer.slice(within.length) : pointer;
    return { message: prose(message), ...fieldAt(schema, path) };
  });
}

/** The innermost field on the pointer's path that the form shows. */
function fieldAt(schema: Schema, pointer: string): Pick<FormError, "id" | "title"> {
  let field = schema;
  let found: Pick<FormError, "id" | "title"> = {};
  for (const name of pointer.split("/").slice(1)) {
    const part = partOf(field, name);
    // A list of tick boxes is one field.
    if (!part || part.readOnly || (withTickBoxes(field).uniqueItems && (part.oneOf || part.enum))) break;
    found = { id: `${found.id ?? ID_PREFIX}.${name}`, title: titleOf(part) || found.title };
    field = part;
  }
  return found;
}
