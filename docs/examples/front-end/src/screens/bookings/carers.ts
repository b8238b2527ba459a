// The form field for the carers whom a booking is about.
import type { Api } from "../../api/types";
import { names, type Schema } from "../../forms/schema";

const HINT = "The agenda, the minutes and the letter use these names. If they are not known yet, name them later.";
const MAX_CARERS = 6;

/** Whether the request is about carers, and the user can still change them. */
export function takesCarers({ operations }: { operations: Api["Operation"][] }): boolean {
  return operations.includes("setBookingCarers");
}

export function carersField(title: string, hint = HINT): Schema {
  return { ...names(title, hint), maxItems: MAX_CARERS };
}
