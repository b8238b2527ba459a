import { can, choices, me } from "../../api/council";
import type { Api } from "../../api/types";
import { anyOf, date, type Fields, longText, object, oneOf, type Schema, text } from "../../forms/schema";

type Details = Api["CareEventDetails"];

const note = longText("Note");

function event(title: string, details: Fields<Details>, required: (keyof Details)[] = []): Schema {
  return object<Api["CareEventCreate"]>(
    { startedOn: date(title), details: object<Details>({ ...details, note }, required) },
    ["startedOn"],
  );
}

/** The events that staff record here. A move, which is two episodes of care, has its own screen. */
export const EVENTS: Record<string, Schema> = {
  review: event("Date of the review", {}),
  permanence_plan: event(
    "Date on which the plan was agreed",
    {
      option: oneOf("Plan", choices("options")),
      contingency: anyOf("Contingency plans", choices("options")),
      timescale: text("Timescale"),
    },
    ["option"],
  ),
  planning_meeting: event("Date of the meeting", {
    outcome: text("Outcome"),
    attended: anyOf("Who attended", choices("roles")),
  }),
  placed_for_adoption: event("Date of the decision that the child should be placed for adoption", {
    matchedOn: date("Date of the match with adopters"),
  }),
  assessment: event(
    "Date of the assessment",
    { assessment: oneOf("Assessment", choices("assessments")), outcome: text("Outcome") },
    ["assessment"],
  ),
  connected_person: event(
    "Date on which the person was identified",
    {
      person: text("The person's id in your case system", "Do not give a name."),
      relationship: text("Relationship to the child"),
    },
    ["person"],
  ),
};

const isReviewingOfficer = me.roles.includes("independent_reviewing_officer");

/** The kinds that the user may record and correct. */
export const RECORDED_KINDS = Object.keys(EVENTS).filter(
  (kind) => can("cases.write") || (kind === "review" && isReviewingOfficer),
);
