// Which screen takes the step that a task or a row of the weekly list asks for.
import { can, label } from "./api/council";
import type { Api } from "./api/types";
import { EVENTS, RECORDED_KINDS } from "./screens/children/events";

export interface Way {
  to: string;
  name: string;
  /** The answer to the screen's first question. */
  choice?: string;
}

type Ids = Partial<Record<"caseId" | "bookingId" | "sittingId" | "exceptionReportId" | "followUpId", string | null>>;

/** By operation: the name of the link, the permission that it needs, and its address. */
const SCREENS: Partial<Record<Api["Operation"], [name: string, permission: Api["Permission"], address: string]>> = {
  appointMember: ["Appoint a member", "panel.manage", "/members/new"],
  approveSittingMinutes: ["Read the minutes", "panel.record", "/sittings/{sittingId}/minutes"],
  closeCase: ["Close the case", "cases.write", "/children/{caseId}/status"],
  confirmRecords: ["Confirm the records", "exceptions.accept", "/children/{caseId}/confirm"],
  createBooking: ["Book a panel", "panel.book", "/children/{caseId}/book"],
  createCareEvent: ["Record it", "cases.write", "/children/{caseId}/event"],
  createExceptionReport: ["Write an exception report", "exceptions.write", "/children/{caseId}/report"],
  distributeMinutes: ["Open the minutes", "panel.record", "/sittings/{sittingId}/minutes"],
  draftMinutes: ["Write the minutes", "panel.record", "/sittings/{sittingId}/minutes"],
  grantCaseAccess: ["Give access", "access.manage", "/access/{caseId}"],
  listTasks: ["See the child's tasks", "panel.read", "/children/{caseId}"],
  moveBooking: ["Move to another sitting", "panel.manage", "/bookings/{bookingId}/move"],
  putCaseFact: ["Enter a fact", "cases.write", "/children/{caseId}/fact"],
  recordDecision: ["Record the decision", "panel.record", "/bookings/{bookingId}/decision"],
  recordLegalAdvice: ["Record legal advice", "legal.write", "/bookings/{bookingId}/legal-advice"],
  recordRecommendation: ["Record the recommendation", "panel.record", "/bookings/{bookingId}/decision"],
  recordTrackerEntry: ["Add to a tracker", "trackers.write", "/children/{caseId}/tracker"],
  recordUrgentDecision: ["Record the decision", "panel.record", "/children/{caseId}/decision"],
  reopenCase: ["Reopen the case", "cases.write", "/children/{caseId}/status"],
  reopenFollowUp: ["See why it was dropped, or reopen it", "panel.read", "/follow-ups/{followUpId}"],
  setBookingCarers: ["Name the carers", "panel.book", "/bookings/{bookingId}/carers"],
  setCaseRestriction: ["Restrict the case", "access.manage", "/access/{caseId}/restriction"],
  signOffExceptionReport: ["Sign the report", "exceptions.write", "/exception-reports/{exceptionReportId}"],
  submitForm: ["Fill in a form", "forms.write", "/children/{caseId}/form"],
  submitPaperwork: ["Send papers", "panel.book", "/bookings/{bookingId}"],
  updateCase: ["Change the child's details", "cases.write", "/children/{caseId}/details"],
  updateMember: ["Open the panel members", "panel.manage", "/members"],
  updateTrackerEntry: ["Update the tracker", "trackers.write", "/children/{caseId}/tracker"],
  withdrawBooking: ["Take off the agenda", "panel.book", "/bookings/{bookingId}/take-off"],
};

/** The screen of an operation, if it has one and the user may use it. */
function wayOf(operation: Api["Operation"] | null, ids: Ids, isAllowed = false): Way | undefined {
  const screen = operation && SCREENS[operation];
  if (!screen) return undefined;
  const [name, permission, address] = screen;
  const to = address.replace(/\{(\w+)\}/, (gap, id: keyof Ids) => ids[id] ?? gap);
  return (isAllowed || can(permission)) && !to.includes("{") ? { to, name } : undefined;
}

export function hasScreen(operation: Api["Operation"]): boolean {
  return operation in SCREENS;
}

export function isOpen({ status }: Api["FollowUpView"]): boolean {
  return status === "open" || status === "overdue";
}

/** The post that has a task. The role of a notice receives it, and the administrator sends it, unless it is about another task. */
export function postOf({ kind, details, responsibleRole }: Api["FollowUpView"]): string | null {
  return kind === "notice" && !details.followUpId ? "panel_administrator" : responsibleRole;
}

/** The task of an item that was decided without its form. */
export const FILL_IN_ITEM_FORM = "fill_in_item_form";

/** The screen that ends a task, unless that is the task's own form. */
export function wayOfTask({ nextOperation, followUp }: Api["TaskView"]): Way | undefined {
  if (nextOperation === "completeTask") return undefined;
  if (followUp.code === FILL_IN_ITEM_FORM && followUp.bookingId && can("forms.write"))
    return { to: `/bookings/${followUp.bookingId}/decision`, name: "Fill in the form" };
  const details = followUp.details as { exceptionReportId?: string; requestType?: string };
  if (nextOperation === "createExceptionReport" && details.exceptionReportId && can("exceptions.write"))
    return { to: `/exception-reports/${details.exceptionReportId}/correct`, name: "Correct the report" };
  const way = wayOf(nextOperation, { ...followUp, exceptionReportId: details.exceptionReportId });
  return way && { ...way, choice: nextOperation === "createBooking" ? details.requestType : undefined };
}

/** The task about a booking whose carers the child has left. Completing it keeps the booking. */
export const CHECK_BOOKING = "check_booking_after_move";

const ABOUT_ACCESS = new Set(["give_case_access", "check_case_access", "check_seal", "oversee_restricted_child"]);

/** The page of a task's child. A task about access reaches people from whom the child is hidden. */
export function pageOfChild({ code, caseId }: Api["FollowUpView"]): string {
  return ABOUT_ACCESS.has(code) && can("access.manage") ? `/access/${caseId}` : `/children/${caseId}`;
}

type Step = Api["NextStep"];

/** The screens that can end a row of the weekly list. */
export function waysOfStep(step: Step, caseId: string): Way[] {
  const ways = ownWays(step, caseId);
  const fact = wayOf("putCaseFact", { caseId });
  if (fact) ways.push(...step.facts.map((one) => ({ ...fact, name: `Enter: ${one.label}`, choice: one.name })));
  if (step.bookingId && can("panel.read")) ways.push({ to: `/bookings/${step.bookingId}`, name: "See the booking" });
  return ways;
}

type Reason = Api["OverdueReason"];

/** Tells a child's reasons apart. */
export const keyOf = ({ code, matter }: Reason): string => `${matter}/${code}`;

/** Whether a manager can accept a delay, or change an acceptance. */
export function canBeAccepted({ step, list }: Reason): boolean {
  return (
    list === "accepted" || (list !== "tracker" && (step?.canAcceptDelay === true || step?.kind === "accept_delay"))
  );
}

/** A reviewing officer can only ask. */
export function askingTitle(): string {
  return can("actions.write") ? "Agree an action" : "Raise a concern";
}

export function wayToAgree(caseId: string): Way {
  return { to: `/children/${caseId}/task`, name: askingTitle() };
}

export function wayToChallenge(caseId: string, reportId: string): Way {
  return { to: `/children/${caseId}/challenge`, name: "Challenge the acceptance", choice: reportId };
}

export function wayToForm({ code, title }: Api["StepForm"], caseId: string): Way {
  return { to: `/children/${caseId}/form`, name: `Fill in: ${title}`, choice: code };
}

/** The form that accepts a delay, with these reasons ticked. */
export function wayToAccept(reasons: Reason[], caseId: string): Way[] {
  const choice = reasons.filter(canBeAccepted).map(keyOf).join(" ");
  const name = reasons[0]?.list === "accepted" ? "Change or end the acceptance" : "Accept the delay";
  return choice && can("exceptions.accept") ? [{ to: `/children/${caseId}/accept`, name, choice }] : [];
}

/** The screen of the step's own operation, once for each form or event that it can be about. */
function ownWays(step: Step, caseId: string): Way[] {
  const events = step.eventKinds.filter((kind) => RECORDED_KINDS.includes(kind));
  const way = wayOf(step.operation, { ...step, caseId }, events.length > 0);
  if (!way) return [];
  switch (step.kind) {
    case "record_fact":
    case "accept_delay":
      // These two are also offered beside other steps.
      return [];
    case "ask_colleague":
      // The colleague sees the same row. To accept a delay has its own link.
      return step.operation === "createExceptionReport" ? [] : [{ ...way, choice: step.tracker ?? step.findingCode }];
    case "submit_form":
      return step.forms.map((form) => wayToForm(form, caseId));
    case "record_event":
      return events.map((kind) => ({ ...way, name: `Record: ${label("server", kind)}`, choice: kind }));
    case "book":
    case "record_urgent_decision":
      return [{ ...way, choice: step.requestTypes.length === 1 ? step.requestTypes[0] : undefined }];
    default:
      return [{ ...way, choice: step.tracker ?? step.findingCode }];
  }
}

/** How to take a step that has no screen. */
export function howToTake({ kind, operation, eventKinds }: Step): string | undefined {
  if (kind === "wait_for_panel" || kind === "look_again") return "Nothing to record yet";
  if (kind === "correct_case_system") return "Ends with your case system's next update";
  if (kind === "send_data") return "Ask your IT service to send the case system's data";
  if (operation === null) return "Ends when the child's records show the step";
  if (hasScreen(operation) && (kind !== "record_event" || eventKinds.some((event) => event in EVENTS)))
    return undefined;
  return "These pages have no form for it: use your case system, or ask your IT service";
}
