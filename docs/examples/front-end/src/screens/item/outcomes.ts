// The outcomes that the screen of an agenda item offers, and their forms.
import { label as labelOf } from "../../api/council";
import type { Api } from "../../api/types";
import {
  answersOf,
  choiceOf,
  fieldsOf,
  formFor,
  mapFields,
  object,
  type Schema,
  text,
  type Values,
  without,
} from "../../forms/schema";

export interface Outcome {
  /** Tells a recommendation from the decision with the same code. */
  key: string;
  label: string;
  code: string;
  operation: "recordDecision" | "recordRecommendation" | "adjournBooking";
  schema: Schema;
  /** The post that decides this outcome, unless that is the panel or its chair. */
  decider?: string;
}

/** The choice that adjourns the booking, for a policy that has no outcome for deferring a child. */
const ADJOURNED: Outcome = {
  key: "adjourn",
  label: "Deferred to a later sitting",
  code: "",
  operation: "adjournBooking",
  schema: object<Api["BookingAdjournment"]>({ reason: { ...text("Reasons"), maxLength: 2000 } }, ["reason"]),
};

/** The outcomes to choose from. Recommendations are among them only if the policy needs one for some outcome. */
export function outcomesOf(
  { booking, outcomes, offeredOutcomes, forms }: Api["BookingView"],
  { decidedByOthers }: Api["HearingView"],
): Outcome[] {
  const all = outcomes ?? [];
  const decides = booking.operations.includes("recordDecision");
  const decided = all.filter(({ code }) => decides && offeredOutcomes?.includes(code));
  const form = all.some(({ recommendationFirst }) => recommendationFirst) && formFor(forms, "recordRecommendation");
  const recommended = all.filter((outcome) => !(outcome.postpones && decided.includes(outcome)));
  return [
    ...(form
      ? recommended.map(({ code, label }) => ({
          key: `recommend ${code}`,
          label: `Recommend: ${label}`,
          code,
          operation: "recordRecommendation" as const,
          schema: forStaff(form),
        }))
      : []),
    ...decided.map(({ code, label, schema, decidedBy }) => {
      const decider = decidedByOthers.includes(code)
        ? decidedBy
            .filter((post) => post !== "panel")
            .map((post) => labelOf("roles", post))
            .join(" or ") || "Decision maker"
        : undefined;
      const name = form ? `Decide now: ${label}` : label;
      return {
        key: code,
        label: decider ? `${name} (decided by: ${decider})` : name,
        code,
        operation: "recordDecision" as const,
        schema: forStaff(schema),
        decider,
      };
    }),
    ...(booking.operations.includes("adjournBooking") && !all.some(({ postpones }) => postpones) ? [ADJOURNED] : []),
  ];
}

/**
 * Keeps the user's chosen outcome among the choices if the server has stopped offering it, because a lost quorum can
 * come back.
 */
export function withOvertaken(offered: Outcome[], last: Outcome | undefined, key: string | undefined): Outcome[] {
  const isOvertaken = last && last.key === key && offered.length > 0 && !offered.some((one) => one.key === key);
  return isOvertaken ? [...offered, last] : offered;
}

/** The fields that few decisions need. */
export const FOLDED = ["consensus", "memberViews", "decidedOn", "decidedBy", "onBehalfOf", "chairDecision"];

/** Adapts the server's form: an action's code is hidden but kept, and `forSiblings` is asked as a separate question. */
export function forStaff(schema: Schema): Schema {
  return mapFields(without<Api["DecisionRecord"]>(schema, "forSiblings"), (field, name) =>
    name === "action" && field.pattern ? { type: "string", readOnly: true } : field,
  );
}

/** The request for one outcome. It drops answers that the user chose for another outcome, and that this one does not offer. */
export function decisionOf(schema: Schema, outcome: string, values: Values): Api["DecisionRecord"] {
  const fields = fieldsOf(schema);
  const answers = Object.entries(answersOf(schema, values)).filter(
    ([name, value]) => !fields[name]?.oneOf || choiceOf(fields[name], value) !== undefined,
  );
  // The cast is safe, because the server validates the answers.
  return withCarers(schema, { ...Object.fromEntries(answers), outcome } as Api["DecisionRecord"]);
}

/** A list that the user has emptied means no carers. Without it, the server would keep the earlier ones. */
export function withCarers(schema: Schema, answers: Api["DecisionRecord"]): Api["DecisionRecord"] {
  return fieldsOf(schema).carers ? { carers: [], ...answers } : answers;
}
