// A sitting with invented children on its agenda, prepared through the API.
import { execFileSync } from "node:child_process";

/** @typedef {Awaited<ReturnType<typeof import("./stage.js").startStage>>} Stage */
/** @typedef {{ name: string, caseId: string, bookingId: string }} Child */

export const ADMINISTRATOR = "panel_administrator";
export const MATCH = "permanent_fostering_match";

/** @type {(pdf: { content: Buffer }) => string} */
export const textOf = ({ content }) =>
  execFileSync("pdftotext", ["-", "-"], { input: content, encoding: "utf8" }).replace(/\s+/g, " ");

/** @type {(stage: Stage, givenName: string, more?: object) => Promise<string>} */
export async function addChild({ call }, givenName, more) {
  const details = { reference: `CH-${givenName}`, givenName, familyName: "Example", dateOfBirth: "2016-05-04" };
  const staff = { socialWorker: "social_worker", team: "north" };
  return (await call(ADMINISTRATOR, "POST", "/cases", { ...details, ...staff, ...more })).id;
}

/** Sends the required papers that a booking lacks. @type {(stage: Stage, bookingId: string) => Promise<void>} */
export async function sendPapers({ call }, bookingId) {
  for (const { document, required, counts } of (await call(ADMINISTRATOR, "GET", `/bookings/${bookingId}`)).checklist) {
    const paper = { document: document.split("|")[0], reference: "Case system", approvals: ["team_manager"] };
    if (required && !counts) await call(ADMINISTRATOR, "POST", `/bookings/${bookingId}/papers`, paper);
  }
}

/** Moves the clock to a sitting, and records all members as present. @type {(stage: Stage, path: string) => Promise<void>} */
export async function attend({ call, moveClock }, path) {
  const { sitting } = await call(ADMINISTRATOR, "GET", path);
  await moveClock(sitting.heldOn);
  /** @type {{ id: string }[]} */
  const members = (await call(ADMINISTRATOR, "GET", `/members?panel=${sitting.panel}`)).items;
  await call(ADMINISTRATOR, "PUT", `${path}/attendance`, { present: [], membersPresent: members.map(({ id }) => id) });
}

/** A sitting today, at which all members are present. @type {(stage: Stage, items: string[][], requestType?: string) => ReturnType<typeof prepareSitting>} */
export async function begin(stage, items, requestType = MATCH) {
  const sitting = await prepareSitting(stage, requestType, items);
  await attend(stage, sitting.path);
  return sitting;
}

/**
 * Books the children, with their required papers, on a sitting of the panel that hears the request.
 * @param {Stage} stage
 * @param {string} requestType
 * @param {string[][]} items The given names of each item's children.
 */
export async function prepareSitting(stage, requestType, items) {
  const { call } = stage;
  const { sitting } = await call(
    ADMINISTRATOR,
    "GET",
    `/next-free-sitting?requestType=${requestType}&heldFrom=2026-03-23`,
  );
  /** @type {Child[]} */
  const children = [];
  for (const names of items) {
    for (const [place, name] of names.entries()) {
      const caseId = await addChild(stage, name);
      const withBookingId = place > 0 ? children.at(-1)?.bookingId : undefined;
      const request = { caseId, sittingId: sitting.id, requestType, withBookingId, sameCarers: place > 0 || undefined };
      const { id: bookingId } = await call("social_worker", "POST", "/bookings", request);
      await sendPapers(stage, bookingId);
      children.push({ name: `${name} Example`, caseId, bookingId });
    }
  }
  /** @type {{ id: string, name: string, role: string }[]} */
  const members = (await call(ADMINISTRATOR, "GET", `/members?panel=${sitting.panel}`)).items;
  return { path: `/sittings/${sitting.id}`, heldOn: /** @type {string} */ (sitting.heldOn), children, members };
}
