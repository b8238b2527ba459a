// The address of every screen. App.tsx takes its routes from here, and every link its target, as in `paths.child(caseId)`.
//
// Links and forms accept only an `Address`, and only this file creates one. So a link to a screen that does not exist, or
// without the id that it needs, does not compile.
import { type Query, withQuery } from "./api/query";
import type { Api } from "./api/types";

declare const checked: unique symbol;

/** The address of a screen, without the council's code that precedes it in the browser. */
export type Address = string & { readonly [checked]: true };

/** Call it to get an address. `route` is the pattern with which the router recognises that address. */
export interface Screen<Arguments extends unknown[]> {
  (...values: Arguments): Address;
  route: string;
}

/** A route's `:id` is the record that the screen is about, and `:part` is a record within it, such as a booking's paper. */
type IdsOf<Route extends string> = Route extends `${string}/:id/${string}/:part`
  ? [id: string, part: string]
  : Route extends `${string}/:id${string}`
    ? [id: string]
    : [];

/** The filters of the lists of children, under the names that the API has for them. */
export interface Filters {
  team?: string[];
  withoutTeam?: boolean;
  socialWorker?: string[];
  withoutWorker?: boolean;
  stage?: Api["Stage"][];
  mine?: boolean;
}

type Teams = string | string[];

type TaskQuery = Filters & { show?: "open" | "agreed" | "done" | "dropped"; clause?: string; code?: string };

/** The server's emails link to `myWork`, `task`, `sitting` and `minutes`, so do not change those four addresses. */
export const paths = {
  overview: filteredScreen<{ team?: Teams }>("/overview"),
  changes: filteredScreen<{ kind?: Api["ChangeKind"]; team?: Teams }>("/changes"),
  myWork: screen("/tasks"),
  allTasks: filteredScreen<TaskQuery>("/all-tasks"),
  weeklyList: filteredScreen<Filters & { list?: Api["ListKind"]; matter?: string }>("/weekly-list"),
  reports: filteredScreen<{ team?: Teams }>("/reports"),
  undecidedReasons: filteredScreen<{ team?: Teams }>("/reports/reasons"),
  trend: filteredScreen<{ team?: Teams }>("/trend"),
  setAside: filteredScreen<{ periodFrom?: string; periodTo?: string }>("/set-aside"),
  trackers: screen("/trackers"),
  trackerMeeting: screen("/trackers/:id"),
  askedFor: screen("/asked"),
  cover: screen("/cover"),

  task: screen("/follow-ups/:id"),
  writeLetter: screen("/follow-ups/:id/letter"),
  changeTask: screen("/follow-ups/:id/change"),
  cancelTask: screen("/follow-ups/:id/cancel"),
  reopenTask: screen("/follow-ups/:id/reopen"),

  findChild: screen("/children"),
  child: screen("/children/:id"),
  history: screen("/children/:id/history"),
  readers: screen("/children/:id/readers"),
  prepareCopy: screen("/children/:id/copy"),
  changeDetails: screen("/children/:id/details"),
  book: screen("/children/:id/book"),
  enterFact: screen("/children/:id/fact"),
  withdrawFact: screen("/children/:id/fact/withdraw"),
  recordEvent: screen("/children/:id/event"),
  correctEvent: screen("/children/:id/event/:part"),
  recordMove: screen("/children/:id/move"),
  fillInForm: screen("/children/:id/form"),
  childTracker: screen("/children/:id/tracker"),
  agreeAction: screen("/children/:id/task"),
  writeReport: screen("/children/:id/report"),
  acceptDelay: screen("/children/:id/accept"),
  challengeDelay: screen("/children/:id/challenge"),
  confirmRecords: screen("/children/:id/confirm"),
  closeOrReopen: screen("/children/:id/status"),
  decideUrgently: screen("/children/:id/decision"),

  exceptionReport: screen("/exception-reports/:id"),
  correctReport: screen("/exception-reports/:id/correct"),
  withdrawReport: screen("/exception-reports/:id/withdraw"),
  sendReportBack: screen("/exception-reports/:id/send-back"),
  submittedForm: screen("/form-submissions/:id"),
  changeForm: screen("/form-submissions/:id/change"),

  booking: screen("/bookings/:id"),
  askChair: screen("/bookings/:id/ask-chair"),
  askAdministrator: screen("/bookings/:id/ask-administrator"),
  changeCarers: screen("/bookings/:id/carers"),
  sendPaper: screen("/bookings/:id/paper"),
  sendPapers: screen("/bookings/:id/papers"),
  correctPaper: screen("/bookings/:id/paper/:part"),
  giveAdvice: screen("/bookings/:id/legal-advice"),
  agendaItem: screen("/bookings/:id/decision"),
  correctDecision: screen("/bookings/:id/correction"),
  moveBooking: screen("/bookings/:id/move"),
  takeOff: screen("/bookings/:id/take-off"),
  putBack: screen("/bookings/:id/put-back"),
  correctUrgentDecision: screen("/decisions/:id/correction"),
  withdrawDecision: screen("/decisions/:id/withdraw"),

  sittings: screen("/sittings"),
  scheduleSittings: screen("/sittings/new"),
  sitting: screen("/sittings/:id"),
  changeSitting: screen("/sittings/:id/change"),
  reinstateSitting: screen("/sittings/:id/reinstate"),
  moveBookings: screen("/sittings/:id/move"),
  bookSeveral: screen("/sittings/:id/book"),
  checkCarers: screen("/sittings/:id/carers"),
  agendaTimes: screen("/sittings/:id/times"),
  attendance: screen("/sittings/:id/attendance"),
  sendApologies: screen("/sittings/:id/apologies"),
  withdrawApologies: screen("/sittings/:id/apologies/withdraw"),
  minutes: screen("/sittings/:id/minutes"),
  writeMinutes: screen("/sittings/:id/minutes/text"),
  approveMinutes: screen("/sittings/:id/minutes/approve"),
  sendMinutesBack: screen("/sittings/:id/minutes/return"),
  sendMinutes: screen("/sittings/:id/minutes/send"),
  correctMinutes: screen("/sittings/:id/minutes/correct"),
  fileSitting: screen("/sittings/:id/filing"),

  members: screen("/members"),
  appointMember: screen("/members/new"),
  changeMember: screen("/members/:id"),

  accessList: screen("/access"),
  restrictedCases: screen("/access/restricted"),
  caseAccess: screen("/access/:id"),
  restrict: screen("/access/:id/restriction"),
  giveAccess: screen("/access/:id/person"),
  endAccess: screen("/access/:id/end/:part"),
  takeEmergencyAccess: screen("/emergency-access"),
};

/** The pages that lie outside the router, and so have no council's code. The identity provider knows the last two. */
export const outerPaths = { start: "/", signedIn: "/signed-in", signedOut: "/signed-out" } as const;

/** Treats the router's current location, or one that was remembered from it, as an address. */
export function visited({ pathname, search = "" }: { pathname: string; search?: string }): Address {
  return (pathname + search) as Address;
}

function screen<Route extends string>(route: Route): Screen<IdsOf<Route>> {
  function address(...ids: string[]): Address {
    return route.replaceAll(/:\w+/g, () => ids.shift() ?? "") as Address;
  }
  return Object.assign(address, { route });
}

/** A screen without ids, whose address can have these filters. */
function filteredScreen<Options extends object>(route: string): Screen<[query?: Options]> {
  return Object.assign((query?: Options) => withQuery(route, (query ?? {}) as Query) as Address, { route });
}
