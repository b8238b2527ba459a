// Finds the screen on which a task is done, or on which the next step of a row of the weekly list is taken.
import { can, canCall, label } from "./api/council";
import type { Api } from "./api/types";
import { type Address, paths, type Screen } from "./paths";
import { EVENTS, RECORDED_KINDS } from "./screens/children/events";

/** A link to the screen on which a step is taken. `WayLink` shows it. */
export interface Way {
  to: Address;
  name: string;
  /** The answer to preselect for the screen's first question. */
  choice?: string;
}

type Ids = Partial<Record<"caseId" | "bookingId" | "sittingId" | "exceptionReportId" | "followUpId", string | null>>;

/** A link's text and its screen. `id` says which id of the task or step goes into the address. */
type Target = {
  name: string;
  /** The operation whose permission is enough for the link, if the screen is also useful to a user who can only read. */
  reads?: Api["Operation"];
} & ({ screen: Screen<[]>; id?: never } | { screen: Screen<[id: string]>; id: keyof Ids });

/** The screen on which each operation is carried out. */
const SCREENS: Partial<Record<Api["Operation"], Target>> = {
  appointMember: { name: "Appoint a member", screen: paths.appointMember },
  approveSittingMinutes: { name: "Read the minutes", screen: paths.minutes, id: "sittingId" },
  closeCase: { name: "Close the case", screen: paths.closeOrReopen, id: "caseId" },
  confirmRecords: { name: "Confirm the records", screen: paths.confirmRecords, id: "caseId" },
  createBooking: { name: "Book a panel", screen: paths.book, id: "caseId" },
  createCareEvent: { name: "Record it", screen: paths.recordEvent, id: "caseId" },
  createExceptionReport: { name: "Write an exception report", screen: paths.writeReport, id: "caseId" },
  distributeMinutes: { name: "Open the minutes", screen: paths.minutes, id: "sittingId" },
  draftMinutes: { name: "Write the minutes", screen: paths.minutes, id: "sittingId" },
  grantCaseAccess: { name: "Give access", screen: paths.caseAccess, id: "caseId" },
  listTasks: { name: "See the child's tasks", screen: paths.child, id: "caseId" },
  moveBooking: { name: "Move to another sitting", screen: paths.moveBooking, id: "bookingId" },
  putCaseFact: { name: "Enter a fact", screen: paths.enterFact, id: "caseId" },
  recordDecision: { name: "Record the decision", screen: paths.agendaItem, id: "bookingId" },
  recordLegalAdvice: { name: "Record legal advice", screen: paths.giveAdvice, id: "bookingId" },
  recordRecommendation: { name: "Record the recommendation", screen: paths.agendaItem, id: "bookingId" },
  recordTrackerEntry: { name: "Add to a tracker", screen: paths.childTracker, id: "caseId" },
  recordUrgentDecision: { name: "Record the decision", screen: paths.decideUrgently, id: "caseId" },
  reopenCase: { name: "Reopen the case", screen: paths.closeOrReopen, id: "caseId" },
  reopenFollowUp: {
    name: "See why it was dropped, or reopen it",
    screen: paths.task,
    id: "followUpId",
    reads: "getTask",
  },
  setBookingCarers: { name: "Name the carers", screen: paths.changeCarers, id: "bookingId" },
  setCaseRestriction: { name: "Restrict the case", screen: paths.restrict, id: "caseId" },
  signOffExceptionReport: { name: "Sign the report", screen: paths.exceptionReport, id: "exceptionReportId" },
  submitForm: { name: "Fill in a form", screen: paths.fillInForm, id: "caseId" },
  submitPaperwork: { name: "Send papers", screen: paths.booking, id: "bookingId" },
  updateCase: { name: "Change the child's details", screen: paths.changeDetails, id: "caseId" },
  updateMember: { name: "Open the panel members", screen: paths.members },
  updateTrackerEntry: { name: "Update the tracker", screen: paths.childTracker, id: "caseId" },
  withdrawBooking: { name: "Take off the agenda", screen: paths.takeOff, id: "bookingId" },
};

/** The link to an operation's screen, if there is one and the user may call the operation. `isAllowed` skips that check. */
function wayOf(operation: Api["Operation"] | null, ids: Ids, isAllowed = false): Way | undefined {
  const target = operation && SCREENS[operation];
  if (!target || !(isAllowed || canCall(target.reads ?? operation))) return undefined;
  if (!target.id) return { to: target.screen(), name: target.name };
  const id = ids[target.id];
  return id ? { to: target.screen(id), name: target.name } : undefined;
}

export function hasScreen(operation: Api["Operation"]): boolean {
  return operation in SCREENS;
}

export function isOpen({ status }: Api["FollowUpView"]): boolean {
  return status === "open" || status === "overdue";
}

/** The post that must do a task. The administrator sends a notice to its `responsibleRole`, unless it is about another task. */
export function postOf({ kind, details, responsibleRole }: Api["FollowUpView"]): string | null {
  return kind === "notice" && !details.followUpId ? "panel_administrator" : responsibleRole;
}

/** The code of the task that arises when an agenda item is decided without the form that the policy requires. */
export const FILL_IN_ITEM_FORM = "fill_in_item_form";

/** The link to the screen on which a task is done. There is none if the form on the task's own page completes it. */
export function wayOfTask({ nextOperation, followUp }: Api["TaskView"]): Way | undefined {
  if (nextOperation === "completeTask") return undefined;
  if (followUp.code === FILL_IN_ITEM_FORM && followUp.bookingId && canCall("submitForm"))
    return { to: paths.agendaItem(followUp.bookingId), name: "Fill in the form" };
  const details = followUp.details as { exceptionReportId?: string; requestType?: string };
  if (nextOperation === "createExceptionReport" && details.exceptionReportId && canCall("createExceptionReport"))
    return { to: paths.correctReport(details.exceptionReportId), name: "Correct the report" };
  const way = wayOf(nextOperation, { ...followUp, exceptionReportId: details.exceptionReportId });
  return way && { ...way, choice: nextOperation === "createBooking" ? details.requestType : undefined };
}

/** The code of the task to check a booking whose carers the child has left. Completing the task keeps the booking. */
export const CHECK_BOOKING = "check_booking_after_move";

const ABOUT_ACCESS = new Set(["give_case_access", "check_case_access", "check_seal", "oversee_restricted_child"]);

/** The page of a task's child. A task about access leads to the access page, because the child may be hidden from the user. */
export function pageOfChild(caseId: string, { code }: Api["FollowUpView"]): Address {
  return ABOUT_ACCESS.has(code) && canCall("grantCaseAccess") ? paths.caseAccess(caseId) : paths.child(caseId);
}

type Step = Api["NextStep"];

/** The links to the screens on which the next step of a row of the weekly list can be taken. */
export function waysOfStep(step: Step, caseId: string): Way[] {
  const ways = ownWays(step, caseId);
  const fact = wayOf("putCaseFact", { caseId });
  if (fact) ways.push(...step.facts.map((one) => ({ ...fact, name: `Enter: ${one.label}`, choice: one.name })));
  if (step.bookingId && canCall("getBooking"))
    ways.push({ to: paths.booking(step.bookingId), name: "See the booking" });
  return ways;
}

type Reason = Api["OverdueReason"];

/** Identifies one of a child's reasons for being on the weekly list. */
export const keyOf = ({ code, matter }: Reason): string => `${matter}/${code}`;

/** Whether a manager can accept a delay, or change an acceptance. */
export function canBeAccepted({ step, list }: Reason): boolean {
  return (
    list === "accepted" || (list !== "tracker" && (step?.canAcceptDelay === true || step?.kind === "accept_delay"))
  );
}

/** The title of the form that gives a colleague a task. A reviewing officer cannot agree an action, and only raises a concern. */
export function askingTitle(): string {
  return can("actions.write") ? "Agree an action" : "Raise a concern";
}

export function wayToAgree(caseId: string): Way {
  return { to: paths.agreeAction(caseId), name: askingTitle() };
}

export function wayToChallenge(caseId: string, reportId: string): Way {
  return { to: paths.challengeDelay(caseId), name: "Challenge the acceptance", choice: reportId };
}

export function wayToForm({ code, title }: Api["StepForm"], caseId: string): Way {
  return { to: paths.fillInForm(caseId), name: `Fill in: ${title}`, choice: code };
}

/** The link to the form that accepts a delay, with these reasons ticked. */
export function wayToAccept(reasons: Reason[], caseId: string): Way[] {
  const choice = reasons.filter(canBeAccepted).map(keyOf).join(" ");
  const name = reasons[0]?.list === "accepted" ? "Change or end the acceptance" : "Accept the delay";
  return choice && can("exceptions.accept") ? [{ to: paths.acceptDelay(caseId), name, choice }] : [];
}

/** The links for the step's own operation: one for each form or kind of event that could satisfy the step. */
function ownWays(step: Step, caseId: string): Way[] {
  const events = step.eventKinds.filter((kind) => RECORDED_KINDS.includes(kind));
  const way = wayOf(step.operation, { ...step, caseId }, events.length > 0);
  if (!way) return [];
  switch (step.kind) {
    case "record_fact":
    case "accept_delay":
      // `waysOfStep` and `wayToAccept` add these two links, because other kinds of step offer them too.
      return [];
    case "ask_colleague":
      // The colleague who must act sees the same row, and needs the link. `wayToAccept` adds the link to accept a
      // delay.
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
