import type { Api } from "../../api/types";
import { day } from "../../format";

const CAUSES: Record<string, string> = {
  person: "Restricted here",
  case_system: "Restricted in the case system",
  awaiting_list: "New, and waiting for the case system's list of restricted records",
  adoption: "Sealed after an adoption",
};

export function causeOf({ cause }: Api["RestrictionView"]): string {
  return CAUSES[cause] ?? "The cause is not recorded";
}

/** Says why a case is restricted: each cause, with its day. */
export function whyRestricted(restrictions: Api["RestrictionView"][]): string {
  return restrictions.map((one) => `${causeOf(one)}, since ${day(one.restrictedOn)}.`).join(" ");
}
