// A meeting tracks two children, and their minutes go by way of the chair to each child's file.
// If the variable PICTURES names a folder, each screen is also inspected, and the folder gets two pictures of it.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { inspect } from "./support/inspect.js";
import { ADMINISTRATOR, begin, textOf } from "./support/sitting.js";
import { startStage } from "./support/stage.js";

/** @typedef {import("./support/user.js").User} User */

const folder = process.env.PICTURES;
const SIBLINGS = "Is a sibling assessment needed?";
const COMMENT = "Say who will visit Ash.";
const NO_FORM = /questions are not answered/;

/** Waits until the screen says this. @type {(user: User, text: string | RegExp, picture?: string) => Promise<string>} */
async function sees({ main, page }, text, picture) {
  await main.getByText(text).first().waitFor();
  if (folder && picture) await inspect(page, picture, join(folder, picture));
  return main.innerText();
}

/** @type {(user: User) => Promise<string[]>} */
const mainButtons = ({ main }) => main.locator(".govuk-button:not(.govuk-button--secondary)").allInnerTexts();

/** Ticks a document, or takes its tick back. @type {(user: User, name: string, progress: string, reference?: string) => Promise<void>} */
async function tick(user, name, progress, reference) {
  const row = user.main.getByRole("row", { name });
  if (reference !== undefined) await row.getByLabel("Reference").fill(reference);
  await row.getByRole("checkbox").press("Space");
  await sees(user, `${progress} documents filed`);
  await row.getByText("Saving…").waitFor({ state: "detached" });
}

test("tracked children's minutes are sent back, approved, filed, corrected and filed again", async (context) => {
  const stage = await startStage("somerset", "--children", "0");
  context.after(() => stage.stop());
  const { path, heldOn, children, members } = await begin(stage, [["Ash"], ["Fern"]], "permanence_plan_tracking");
  // This panel chooses its chair at each sitting.
  const attendance = { present: [], membersPresent: members.map(({ id }) => id), chair: members[0].role };
  await stage.call(ADMINISTRATOR, "PUT", `${path}/attendance`, attendance);
  const [ash, fern] = children.map(({ bookingId }) => `/bookings/${bookingId}/decision`);
  const minutes = `${path}/minutes`;
  const user = await stage.signIn(ADMINISTRATOR, ash);
  /** @type {(role: string, query: string) => Promise<any>} */
  const task = async (role, query) => (await stage.call(role, "GET", `/tasks?${query}`)).items[0];

  // Ash's form is saved with the item. Fern's is forgotten, and its task leads back to it.
  await user.choose("What was decided?", "On track");
  await user.choose(SIBLINGS, "Yes");
  await user.main.getByLabel("What was said").fill("Ash is settled.");
  await user.fillIn(heldOn);
  await sees(user, SIBLINGS, "item");
  assert.equal(await user.save("Save and next"), "Saved for Ash Example: the form, the notes and the decision.");
  assert.doesNotMatch(await user.main.innerText(), NO_FORM);
  await user.choose("What was decided?", "On track");
  await user.main.getByLabel("Reasons", { exact: true }).fill("Each step is on time.");
  await user.save("Save and stay");
  assert.match(await user.main.locator("section", { hasText: "Each step is on time." }).innerText(), NO_FORM);
  await user.follow("Sitting");
  await user.follow((await task(ADMINISTRATOR, "code=fill_in_item_form")).title);
  assert(user.page.url().endsWith(fern), "the task does not lead to the form");
  await user.fillIn(heldOn);
  assert.equal(await user.save("Save and stay"), "Saved for Fern Example: the form.");
  assert.doesNotMatch(await user.main.innerText(), NO_FORM);
  assert.equal(await task(ADMINISTRATOR, "code=fill_in_item_form"), undefined);

  await user.open(minutes);
  assert.match(await user.main.innerText(), /Ash Example: .*Is a sibling assessment needed\?\s+Yes.*Fern Example: /s);
  await user.follow("Send the draft to the chair");
  await user.save("Send the draft to the chair");
  const chair = await stage.signIn(
    "panel_chair",
    `/follow-ups/${(await task("panel_chair", "code=approve_minutes")).id}`,
  );
  await sees(chair, "Read the minutes", "chair-task");
  await chair.follow("Send the draft back");
  await chair.main.getByLabel("What should be changed?").fill(COMMENT);
  await sees(chair, "What should be changed?", "send-back");
  await chair.save("Send it back");
  await user.follow("My work");
  await sees(user, COMMENT);
  await user.open(minutes);
  await sees(user, COMMENT, "sent-back");
  await user.follow("Send the draft to the chair again");
  await sees(user, COMMENT, "sent-back-task");
  await user.save("Send the draft to the chair");

  // The text changes after the chair has read it, and again while they confirm.
  const [{ id }] = (await stage.call(ADMINISTRATOR, "GET", minutes)).items;
  /** @type {(discussion: string) => Promise<unknown>} */
  const write = (discussion) =>
    stage.call(ADMINISTRATOR, "PATCH", `/minutes/${id}`, {
      entries: [{ bookingId: children[0].bookingId, discussion }],
    });
  await chair.open(minutes);
  await sees(chair, "It is now with the chair again.", "with-chair");
  await write("The aunt will visit.");
  await chair.follow("Approve the minutes");
  assert.match(await chair.main.innerText(), /changed since you read them.*The aunt will visit\./s);
  await write("The uncle will visit.");
  await chair.press("Approve");
  await sees(chair, "The minutes are not approved");
  assert.doesNotMatch(await sees(chair, "The uncle will visit.", "changed"), /The aunt|Fern Example: /);
  assert.equal((await stage.call(ADMINISTRATOR, "GET", `/minutes/${id}`)).minutes.status, "draft");
  await chair.press("Approve");
  await sees(chair, "The minutes are approved.");

  await user.open(path);
  await sees(user, "0 of 2 documents filed", "sitting");
  await user.follow("File the documents");
  const first = await user.download("Download the minute (PDF) Ash Example");
  assert.equal(first.name, `minutes-${heldOn}-item-1-CH-Ash.pdf`);
  assert(textOf(first).includes("The uncle will visit.") && !textOf(first).includes("Fern"));
  await tick(user, "Fern Example", "1 of 2", "DOC-1");
  await sees(user, "as DOC-1", "filing");
  await tick(user, "Fern Example", "0 of 2");
  await tick(user, "Ash Example", "1 of 2", "DOC-1");
  await tick(user, "Fern Example", "2 of 2", "");
  assert.doesNotMatch(await user.main.getByRole("row", { name: "Fern Example" }).innerText(), /DOC-1/);

  // One answer about Ash was wrong. A colleague corrects it differently meanwhile, and adds another.
  await user.open(ash);
  await user.choose(SIBLINGS, "No");
  const forms = `/cases/${children[0].caseId}/form-submissions`;
  const [form] = (await stage.call(ADMINISTRATOR, "GET", forms)).items;
  const content = { siblingAssessmentNeeded: { answer: "not_applicable" }, nextStep: "Ask the court." };
  await stage.call(ADMINISTRATOR, "PATCH", `/form-submissions/${form.id}`, { content });
  await user.press("Save and stay");
  await sees(user, "Someone else has answered this differently");
  await user.press("Save and stay");
  await sees(user, "Saved for Ash Example: the form.");
  assert.deepEqual(
    (await stage.call(ADMINISTRATOR, "GET", forms)).items.map((/** @type {any} */ it) => it.content),
    [{ ...form.content, ...content, siblingAssessmentNeeded: { answer: "no" } }],
  );
  await user.open(minutes);
  await sees(user, "These minutes are out of date.", "out-of-date");
  assert.deepEqual(await mainButtons(user), ["Correct the minutes"]);
  await user.follow("Correct the minutes");
  await user.main.getByLabel("What needs correcting?").fill("One answer was wrong.");
  await user.save("Start a new draft");
  await chair.open(minutes);
  assert.match(await chair.main.innerText(), /Revision\s+2, which corrects.*One answer was wrong\./s);
  await chair.follow("Approve the minutes");
  assert.doesNotMatch(await chair.main.innerText(), /changed since you read them/);
  await chair.save("Approve");

  await user.open(minutes);
  assert.doesNotMatch(await sees(user, "1 of 2 documents filed"), /out of date/);
  const name = `minutes-${heldOn}-item-1-CH-Ash-revision-2.pdf`;
  assert.equal((await user.download("Download this child's minute (PDF) Ash Example")).name, name);
  await user.follow("File the documents");
  await sees(user, "It was corrected since.", "filing-again");
  await user.follow((await task(ADMINISTRATOR, "filing=true")).title);
  assert.equal((await user.download("Download the minute (PDF) Ash Example")).name, name);
  await user.main.getByLabel("Reference").fill("DOC-2");
  await sees(user, "When it is on the file", "filing-task");
  await user.save("Mark as filed");
  await user.open(`/children/${children[0].caseId}`);
  assert.match(
    await sees(user, "Filed in the case system", "child"),
    /Minute.*corrected since.*DOC-1.*Corrected minute, revision 2.*DOC-2/s,
  );
  await chair.leave();
  await user.leave();
});
