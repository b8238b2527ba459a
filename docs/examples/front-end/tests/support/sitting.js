// A sitting with invented children on its agenda, prepared through the API.
import { execFileSync } from "node:child_process";

/** @typedef {Awaited<ReturnType<typeof import("./stage.js").startStage>>} Stage */
/** @typedef {{ name: string, caseId: string, bookingId: string }} Child */

export const ADMINISTRATOR = "panel_administrator";

/** @type {(pdf: { content: Buffer }) => string} */
export const textOf = ({ content }) =>
  execFileSync("pdftotext", ["-", "-"], { input: content, encoding: "utf8" }).replace(/\s+/g, " ");

/** @type {(stage: Stage, givenName: string) => Promise<string>} */
export async function addChild({ call }, givenName) {
  const details = { reference: `CH-${givenName}`, givenName, familyName: "Example", dateOfBirth: "2016-05-04" };
  return (await call(ADMINISTRATOR, "POST", "/cases", { ...details, socialWorker: "social_worker", team: "north" })).id;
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
      const { id: bookingId, checklist } = await call("social_worker", "POST", "/bookings", request);
      for (const { document, required, counts } of checklist) {
        const paper = { document: document.split("|")[0], reference: "Case system", approvals: ["team_manager"] };
        if (required && !counts) await call(ADMINISTRATOR, "POST", `/bookings/${bookingId}/papers`, paper);
      }
      children.push({ name: `${name} Example`, caseId, bookingId });
    }
  }
  /** @type {{ id: string, name: string, role: string }[]} */
  const members = (await call(ADMINISTRATOR, "GET", `/members?panel=${sitting.panel}`)).items;
  return { path: `/sittings/${sitting.id}`, heldOn: /** @type {string} */ (sitting.heldOn), children, members };
}
