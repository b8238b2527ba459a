// The data protection officer chooses what a child's copy leaves out, and sees who read the records.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, beforeEach, test } from "node:test";
import { inspect } from "./support/inspect.js";
import { textOf } from "./support/sitting.js";
import { startStage } from "./support/stage.js";

/** @typedef {import("./support/user.js").User} User */

const HEAD = "head_of_service";
const OFFICER = "data_protection_officer";
const folder = process.env.PICTURES;

const stage = await startStage("derby", "--with-work");
after(() => stage.stop());
beforeEach(() => stage.reset());

/** @type {(user: User, name: string) => Promise<void>} */
const look = (user, name) => inspect(user.page, name, folder && join(folder, name));

/** @type {(user: User) => Promise<string>} */
async function copyOf(user) {
  const { content } = await user.download("Download the child's copy (PDF)");
  if (folder) writeFileSync(join(folder, "copy.pdf"), content);
  return textOf({ content });
}

test("the officer keeps a text, and leaves out a sentence and an entry", async () => {
  const [{ caseId }] = (await stage.call(HEAD, "GET", "/decisions")).items;
  /** @type {(startedOn: string, note: string) => Promise<{ id: string }>} */
  const meeting = (startedOn, note) =>
    stage.call(HEAD, "POST", `/cases/${caseId}/care-events`, {
      kind: "planning_meeting",
      startedOn,
      details: { note },
    });
  await meeting("2026-01-07", "Wren wants a dog. Jo has therapy.");
  await meeting("2026-01-14", "Her carer had an operation.");
  const { id } = await meeting("2026-01-21", "Ottoline ran away.");
  await stage.call(HEAD, "PATCH", `/cases/${caseId}/care-events/${id}`, { withdrawnOn: "2026-03-02" });

  const officer = await stage.signIn(OFFICER, `/children/${caseId}`);
  await officer.follow("Prepare the child's copy");
  assert.doesNotMatch(await copyOf(officer), /wants a dog|operation|Ottoline/);

  /** @type {(name: string | RegExp) => Promise<void>} */
  const toggle = (name) => officer.main.getByRole("checkbox", { name }).first().press("Space");
  await toggle("Keep all free text");
  await officer.main.locator(".copy-part", { hasText: "wants a dog" }).locator("summary").press("Enter");
  await toggle(/^Jo has therapy/);
  await toggle(/^On 14 January 2026 there was a meeting/);
  await look(officer, "copy-chosen");
  await meeting("2026-01-28", "Written after the check.");
  const copy = await copyOf(officer);
  assert.match(copy, /Wren wants a dog\. \[left out: free text\]/);
  assert.doesNotMatch(copy, /therapy|operation|14 January 2026 there was|Ottoline|after the check|holds from|shobpa/i);
  assert.match(copy, /Chair:\s+\[left\s+out:\s+other\s+people\]/);
  await officer.leave();
});

test("the list of readers says who read, who changed, and who was refused", async () => {
  const [{ id: caseId }] = (await stage.call("social_worker", "GET", "/cases")).items;
  await stage.call("social_worker", "POST", `/cases/${caseId}/care-events`, {
    kind: "planning_meeting",
    startedOn: "2026-01-07",
  });
  await assert.rejects(stage.call("performance_analyst", "GET", `/cases/${caseId}`));

  const officer = await stage.signIn(OFFICER, `/children/${caseId}`);
  await officer.follow("Who read or changed the records");
  await look(officer, "readers");
  const rows = (await officer.main.getByRole("row").allInnerTexts()).join("\n");
  assert.match(rows, /Social worker\s+2 March 2026, [\d: to]+\s+Read/);
  assert.match(rows, /Social worker\s+2 March 2026, [\d: to]+\s+Changed/);
  assert.match(rows, /Performance analyst\s+2 March 2026, [\d: to]+\s+Was refused/);
  const { content } = await officer.download("Download this list (CSV)");
  if (folder) writeFileSync(join(folder, "readers.csv"), content);
  assert.match(content.toString(), /,Performance analyst,refused,2026-03-02,/);
  await officer.leave();
});
