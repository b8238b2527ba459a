// What the user has typed and not yet saved. It is only ever in memory.
import type { Schema, Values } from "./schema";

export interface Draft {
  schema: Schema;
  values: Values;
  /** The version of the record that the user saw when they began to type. */
  etag?: string;
  idempotencyKey: string;
  /** For a form that saves several records: their values when the user began, or last saved them. */
  recorded?: Values;
  /** The heading of the form's screen, and the answer to that screen's first question. */
  title?: string;
  choice?: string;
}

/** The drafts, by the address of the screen followed by "#" and the name of the form. */
export const drafts = new Map<string, Draft>();
