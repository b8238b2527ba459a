// A tracker meeting goes through a section that has filled itself.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { inspect } from "./support/inspect.js";
import { ADMINISTRATOR, addChild } from "./support/sitting.js";
import { startStage } from "./support/stage.js";

const folder = process.env.PICTURES;
const DECIDED = "What did the meeting decide?";

test("a meeting notes, moves and archives the children of a section on one screen", async (context) => {
  const stage = await startStage("bradford", "--children", "0");
  context.after(() => stage.stop());
  /** @type {(method: string, path: string, body?: object) => Promise<any>} */
  const call = (method, path, body) => stage.call(ADMINISTRATOR, method, path, body);
  const inHome = { start: "S", legalStatus: "C2", placement: "K2" };
  /** @type {(name: string, startedOn: string) => Promise<{ events: string, episode: string }>} */
  async function admit(name, startedOn) {
    const events = `/cases/${await addChild(stage, name)}/care-events`;
    const { id } = await call("POST", events, { kind: "episode", startedOn, details: inHome });
    return { events, episode: `${events}/${id}` };
  }
  const ash = await admit("Ash", "2026-01-05");
  const fern = await admit("Fern", "2026-01-05");
  await admit("Hazel", "2026-01-05");
  for (const { id } of (await call("GET", "/tracker-entries?section=residential")).items)
    await call("PATCH", `/tracker-entries/${id}`, { content: { trackerMeetingOn: "2026-03-02" } });

  await stage.moveClock("2026-04-07");
  await call("PATCH", ash.episode, { endedOn: "2026-03-20", details: { end: "X1" } });
  const withAunt = { ...inHome, start: "P", placement: "U3" };
  await call("POST", ash.events, { kind: "episode", startedOn: "2026-03-20", details: withAunt });
  await call("PATCH", fern.episode, { endedOn: "2026-03-25", details: { end: "E4A" } });
  await admit("Wren", "2026-04-01");

  const user = await stage.signIn(ADMINISTRATOR, "/tasks");
  const { main, page } = user;
  await user.follow("Trackers");
  assert.match(await main.getByRole("row", { name: /^H: / }).innerText(), /4\s+2$/);
  await user.follow("H: in residential care");
  const status = main.locator("p > output");
  assert.equal(await status.innerText(), "4 children, 1 new, 2 no longer fitting, 4 still to look at.");
  assert.match(await main.getByRole("row", { name: /Wren/ }).innerText(), /New/);
  /** @type {string[]} */
  const reads = [];
  page.on(
    "request",
    (request) => request.method() === "GET" && request.url().includes("/v1/") && reads.push(request.url()),
  );
  /** @type {(words: string) => Promise<void>} */
  async function saveAndSee(words) {
    await user.press("Save and next");
    await main.getByText(words).first().waitFor();
  }

  await user.press("Go through the children");
  await main.getByText("They fit “I: with a connected carer”.").waitFor();
  await main.getByLabel("What has changed").fill("Ash lives with an aunt.");
  await inspect(page, "meeting", folder && join(folder, "tracker-meeting"));
  // The policy refuses this, and the second try keeps the note.
  await user.choose(DECIDED, "Archive: take off the tracker");
  await user.press("Save and next");
  await main
    .locator(".govuk-error-summary")
    .getByText(/permanent home/)
    .first()
    .waitFor();
  await user.choose(DECIDED, "Move to I: with a connected carer");
  await saveAndSee("is moved to I: with a connected carer.");
  await user.choose(DECIDED, "Archive: take off the tracker");
  await saveAndSee("is archived.");
  await saveAndSee("Wren Example stays here.");
  await saveAndSee(
    "The meeting has looked at every child. 2 children, 1 new, 0 no longer fitting, 0 still to look at.",
  );
  assert.deepEqual(reads, []);

  /** @type {any[]} */
  const entries = (await call("GET", "/tracker-entries?includeLeft=true")).items;
  assert.deepEqual(
    entries.map((it) => [it.child.givenName, it.section, it.leftOn, it.content.changeOfCircumstances]).toSorted(),
    [
      ["Ash", "connected_carer", null, "Ash lives with an aunt."],
      ["Fern", "residential", "2026-04-07", undefined],
      ["Hazel", "residential", null, undefined],
      ["Wren", "residential", null, undefined],
    ],
  );
  const meetings = (await call("GET", "/tasks?code=hold_tracker_meeting")).items;
  assert(!meetings.some((/** @type {any} */ it) => it.dueOn === "2026-04-30"), "April's meeting is still asked for");
});
