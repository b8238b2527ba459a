// An administrator runs a sitting of six children live, and its minutes are right without an edit.
// The variable POLICIES has councils' codes, separated by commas. If PICTURES names a folder, it gets the minutes and an item's screen.
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { inspect } from "./support/inspect.js";
import { ADMINISTRATOR, prepareSitting, textOf } from "./support/sitting.js";
import { startStage } from "./support/stage.js";

/** @typedef {import("./support/user.js").User} User */

const policies = (process.env.POLICIES || "bradford").split(",").filter((it) => !it.endsWith(".yaml"));
const folder = process.env.PICTURES;
const MAX_SCREENS = 10;
const MAX_ENTRIES = 60;
const ITEMS = [["Ash"], ["Wren", "Lark"], ["Birch"], ["Fern"], ["Moss"]];
const GUEST = "Robin Heath";
const ACTION = "Visit the aunt.";
if (folder) mkdirSync(folder, { recursive: true });

/** Counts the screens, and each link, button, tick and field that is used on them. @param {User} user */
async function watch({ page }) {
  let screens = 1;
  page.on("framenavigated", () => screens++);
  const used = await page.evaluateHandle(() => {
    const controls = new Set();
    /** @param {Event} event */
    const note = ({ target }) =>
      controls.add(target instanceof Element && target.closest("a, button, input, select, textarea, summary"));
    for (const type of ["click", "input", "change"]) document.addEventListener(type, note, true);
    return controls;
  });
  return async () => ({ screens, entries: await used.evaluate((all) => [...all].filter(Boolean).length) });
}

/** Chooses the first outcome whose label fits. @type {(user: User, wanted: RegExp) => Promise<void>} */
async function chooseOutcome(user, wanted) {
  const labels = await user.main.locator('[id="field.outcome"] :is(label, option:not([value="-1"]))').allTextContents();
  await user.choose("What was decided?", labels.find((label) => wanted.test(label)) ?? `none of ${labels}`);
}

for (const policy of policies) {
  test(`${policy}: a sitting with siblings, a deferral and a member who leaves`, async (context) => {
    const stage = await startStage(policy, "--children", "0");
    context.after(() => stage.stop());
    const [panel] = (await stage.call(ADMINISTRATOR, "GET", "")).panels;
    const [requestType] = panel.requestTypes;
    const { path, heldOn, children, members } = await prepareSitting(stage, requestType, ITEMS);
    const leaver = members.at(-1)?.name ?? "";
    await stage.moveClock(heldOn);
    const user = await stage.signIn(ADMINISTRATOR, path);
    const count = await watch(user);
    const room = user.main.getByRole("group", { name: "In the room" });

    await user.follow("Record attendance");
    for (const group of ["Members who are present", "Workers who present their children"]) {
      for (const box of await user.main.getByRole("group", { name: group }).getByRole("checkbox").all())
        await box.check();
    }
    if (panel.chair.length === 0) {
      await user.choose("Chair", await user.main.getByText(`${members[0].name}, `).first().innerText());
    }
    await user.save("Save the attendance");
    await user.follow("Start with the first item");
    for (const [place, [name]] of ITEMS.entries()) {
      assert.equal(await user.page.locator("h1").innerText(), `${place + 1}. ${name} Example`);
      const isLast = place === ITEMS.length - 1;
      if (isLast) await room.getByRole("checkbox", { name: leaver }).last().uncheck();
      await user.main.getByLabel("What was said").fill(`The panel heard about item ${place + 1}.`);
      await chooseOutcome(user, isLast ? /defer|postpon/i : /./);
      if (place === 0) {
        await user.main.getByRole("button", { name: "Add to Guests" }).press("Enter");
        await user.main.getByLabel("Name", { exact: true }).fill(GUEST);
        await user.choose("Attends as", "Foster carer");
        await user.main.getByRole("button", { name: "Add to Further actions" }).press("Enter");
        await user.main.getByLabel("What is to be done").fill(ACTION);
      }
      await user.main.getByLabel("Reasons", { exact: true }).fill(`The reasons for item ${place + 1}.`);
      await user.fillIn(heldOn);
      if (place === 1) await inspect(user.page, "an item with siblings", folder && join(folder, `item-${policy}`));
      assert.doesNotMatch(await user.main.innerText(), /not ready to be heard/);
      assert.match(await user.save("Save and next"), /^Saved for .*the notes and the (decision|deferral)/);
    }
    await user.follow("Minutes");
    const { screens, entries } = await count();
    context.diagnostic(`${screens} screens, ${entries} clicks and entries`);
    assert(screens <= MAX_SCREENS && entries <= MAX_ENTRIES, `${screens} screens, ${entries} clicks and entries`);

    const file = await user.download("Download the minutes (PDF)");
    if (folder) writeFileSync(join(folder, `minutes-${policy}.pdf`), file.content);
    const minutes = textOf(file);
    assert.match(minutes, new RegExp(`${leaver}, [^•]*\\(left before item 5\\)`));
    assert.match(minutes, /Chair: \w+ \w+, /);
    assert.doesNotMatch(minutes, /without a quorum|No decision is recorded/);
    assert.equal(minutes.split("The panel heard about item 2.").length, 2, "the siblings' notes are not there once");
    assert.equal(minutes.split("The reasons for item 2.").length, 3, "each sibling has no decision of their own");
    const [own, other] = [
      textOf(await user.download(`Download this child's minute (PDF) ${children[0].name}`)),
      textOf(await user.download(`Download this child's minute (PDF) ${children[3].name}`)),
    ];
    for (const text of [GUEST, ACTION, children[0].name]) assert(own.includes(text) && !other.includes(text), text);
    await user.leave();
  });
}
