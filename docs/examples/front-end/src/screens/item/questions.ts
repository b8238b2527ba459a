// The form of an agenda item: who is in the room, the council's own forms, what was said, and the outcome.
import type { UiSchema } from "@rjsf/utils";
import { can } from "../../api/council";
import type { Api } from "../../api/types";
import { nameOf } from "../../format";
import {
  defaultsOf,
  fieldsOf,
  formFor,
  longText,
  object,
  oneOf,
  type Schema,
  text,
  tick,
  type Values,
  without,
} from "../../forms/schema";
import { canFillIn, storedAnswers } from "./forms";
import { FOLDED, type Outcome, outcomesOf } from "./outcomes";
import type { Item } from "./reads";

export const UNDECIDED = "undecided";

export interface Notes {
  discussion?: string;
  privileged?: string;
  forSiblings?: boolean;
}

export interface ItemValues extends Values {
  attendance?: Values;
  /** The user's answer after the server has said that a decision would lose its quorum. */
  losesQuorum?: boolean;
  /** The answers of the council's own forms, by the code of each. */
  forms?: Record<string, Values>;
  notes?: Notes;
  outcome?: string;
  decision?: Values;
  /** Who decided, if that is not the chair. */
  deciderName?: string;
  decidesForSiblings?: boolean;
}

/** The form's layout. If a post other than the panel decides, its day and its maker are shown, and not collapsed. */
export function layoutOf(chosen: Outcome | undefined): UiSchema {
  const shown = chosen?.decider ? ["decidedBy", "decidedOn"] : [];
  return {
    attendance: { interests: { items: { "ui:order": ["attendeeId", "*"] } } },
    notes: { discussion: { "ui:options": { rows: 10 } }, "ui:options": { folded: ["privileged"] } },
    decision: { "ui:options": { folded: FOLDED.filter((name) => !shown.includes(name)) } },
  };
}

/** Whether the user has come to decide on the panel's recommendation after the sitting. They then need only the outcome. */
export function decidesLater({ view, hearing }: Item): boolean {
  const isTheirs = can("panel.decide") && view.booking.operations.includes("recordDecision");
  return isTheirs && hearing.recommendationId !== null && view.asOf > view.heldOn;
}

export function attendanceForm(item: Item): Schema | undefined {
  return decidesLater(item) ? undefined : formFor(item.hearing.forms, "recordAttendanceAtItem");
}

export function formsToFillIn(item: Item): Api["ItemForm"][] {
  return decidesLater(item) ? [] : item.hearing.itemForms.filter(canFillIn);
}

export function takesNotes(item: Item): boolean {
  const { view, sitting, minutes } = item;
  if (decidesLater(item)) return false;
  return minutes
    ? minutes.minutes.operations.includes("updateMinutes") && minutes.entries.some((it) => it.bookingId === view.id)
    : sitting.operations.includes("draftMinutes");
}

/** The siblings who can get the same outcome. A sibling who already has a recommendation can share only a decision. */
export function undecided({ hearing, siblings }: Item, { operation }: Outcome): Api["AgendaEntry"][] {
  return siblings.filter(
    ({ outcome, standing }) =>
      hearing.canShare && !outcome && (operation === "recordDecision" || standing !== "awaiting_decision"),
  );
}

export function notesOf(minutes: Api["MinutesView"] | null, { view, hearing }: Item): Notes {
  const entry = minutes?.entries.find(({ bookingId }) => bookingId === view.id);
  return {
    discussion: entry?.discussion ?? undefined,
    privileged: entry?.privileged ?? undefined,
    forSiblings: entry?.discussion ? entry.sharesDiscussion : hearing.sharesByDefault,
  };
}

/** The values with which the form begins. */
export function recordedOf(item: Item): ItemValues {
  const { chairName, recommendationId, sharesByDefault } = item.hearing;
  const isForChair = !can("panel.decide") && !recommendationId;
  const forms = outcomesOf(item.view, item.hearing).map(({ schema }) => fieldsOf(schema));
  const carers = forms.find((form) => form.carers)?.carers?.default ?? item.view.booking.carers;
  return {
    attendance: defaultsOf(attendanceForm(item) ?? {}),
    forms: Object.fromEntries(item.hearing.itemForms.map((one) => [one.form, storedAnswers(one)])),
    notes: notesOf(item.minutes, item),
    outcome: UNDECIDED,
    decision: { onBehalfOf: (isForChair && chairName) || undefined, carers },
    decidesForSiblings: sharesByDefault,
  };
}

export function questions(item: Item, outcomes: Outcome[], values: ItemValues): Schema {
  const attendance = attendanceForm(item);
  const chosen = outcomes.find(({ key }) => key === values.outcome);
  const names = (some: Api["AgendaEntry"][]): string => some.map(nameOf).join(" and ");
  const notes = object<Notes>({
    discussion: longText("What was said"),
    forSiblings: item.hearing.canShare && tick(`These notes are also for ${names(item.siblings)}`),
    privileged:
      can("minutes.privileged.read") &&
      longText("Legally privileged text", "It is printed only in the restricted part."),
  });
  const forms = formsToFillIn(item).map(({ form, title, schema }) => [form, { ...schema, title }]);
  const offered = outcomesOf(item.view, item.hearing).map(({ key }) => key);
  const choices = outcomes.map(({ key, label }): [string, string] => [
    key,
    offered.includes(key) ? label : `${label} (not possible now)`,
  ]);
  const siblings = chosen ? undecided(item, chosen) : [];
  const asksDecider = !!chosen?.decider && !can("panel.decide");
  const otherwise = item.hearing.recommendationId
    ? 'choose "No decision yet"'
    : "record the panel's recommendation instead";
  const filledIn = chosen?.decider ? (["outcome", "onBehalfOf"] as const) : (["outcome"] as const);
  const state = item.hearing.quorum?.state;
  const hint =
    attendance && state !== "quorate" && state !== "no_quorum_rule"
      ? 'If an outcome is missing, tick who is present and choose "Save and stay" to check the quorum.'
      : undefined;
  return object<ItemValues>(
    {
      attendance: attendance ? { ...attendance, title: "Who is present" } : false,
      losesQuorum:
        values.losesQuorum !== undefined && tick("The list was wrong: save it, although a decision loses its quorum"),
      forms: forms.length > 0 && object<Values>(Object.fromEntries(forms)),
      notes: takesNotes(item) && { ...notes, title: "Notes for the minutes" },
      outcome: choices.length > 0 && oneOf("What was decided?", [...choices, [UNDECIDED, "No decision yet"]], hint),
      deciderName:
        asksDecider &&
        text("Who decided?", `The name of the ${chosen?.decider}. If they have not decided yet, ${otherwise}.`),
      decision: chosen ? { ...without<Api["DecisionRecord"]>(chosen.schema, ...filledIn), title: undefined } : false,
      decidesForSiblings: siblings.length > 0 && tick(`The same outcome, reasons and actions for ${names(siblings)}`),
    },
    asksDecider ? ["outcome", "deciderName"] : ["outcome"],
  );
}
