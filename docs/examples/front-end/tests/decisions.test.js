// A decision's record says with whom, by whom and when, on each screen that shows it.
// If the variable PICTURES names a folder, it gets two pictures of each screen.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, beforeEach, describe, test } from "node:test";
import { inspect } from "./support/inspect.js";
import { addChild, ADMINISTRATOR, attend, begin, MATCH, sendPapers, textOf } from "./support/sitting.js";
import { startStage } from "./support/stage.js";

/** @typedef {import("./support/sitting.js").Stage} Stage */
/** @typedef {import("./support/user.js").User} User */

const WORKER = "social_worker";
const REQUEST = "What is the panel asked to consider?";
const WHICH_CARERS = "Which carers is the request about?";
const PRESENT = "Robin Heath";

/** @type {(day: string, days: number) => string} */
const later = (day, days) => new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10);

/** @type {(day: string) => string} */
const written = (day) => new Date(day).toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" });

/** @type {(user: User, name: string) => Promise<void>} */
const look = ({ page }, name) => inspect(page, name, process.env.PICTURES && join(process.env.PICTURES, name));

/** Opens a screen, and returns its text, which must have these parts. @type {(user: User, path: string, ...parts: (string | RegExp)[]) => Promise<string>} */
async function read(user, path, ...parts) {
  await user.open(path);
  const text = await user.main.innerText();
  for (const part of parts) {
    assert(typeof part === "string" ? text.includes(part) : part.test(text), `${path} lacks ${part}:\n${text}`);
  }
  return text;
}

/** @type {(stage: Stage, givenName: string) => Promise<string>} */
const addFostered = (stage, givenName) =>
  addChild(stage, givenName, { people: [{ role: "foster_carer", name: PRESENT }] });

/** The booking whose page is open. @type {(stage: Stage, user: User) => Promise<any>} */
const openBooking = ({ call }, { page }) => call(ADMINISTRATOR, "GET", `/bookings/${page.url().split("/").at(-1)}`);

/** @type {(user: User, group: string, names: string[]) => Promise<void>} */
async function typeNames({ main }, group, names) {
  const list = main.getByRole("group", { name: group });
  for (const [place, name] of names.entries()) {
    if ((await list.getByRole("textbox").count()) <= place)
      await list.getByRole("button", { name: /^Add/ }).press("Enter");
    await list.getByRole("textbox").nth(place).fill(name);
  }
}

/** @type {(stage: Stage, query: string) => Promise<any[]>} */
const tasks = async ({ call }, query) => (await call(ADMINISTRATOR, "GET", `/tasks?limit=200&${query}`)).items;

describe("a match, and its letter", async () => {
  const stage = await startStage("derby", "--children", "0");
  after(() => stage.stop());
  beforeEach(() => stage.reset());

  test("names the next carers from the booking to the letter, and never the one whom the child leaves", async () => {
    const child = `/children/${await addFostered(stage, "Wren")}`;
    const worker = await stage.signIn(WORKER, `${child}/book`);
    await worker.choose(REQUEST, "Permanent fostering match");
    assert(await worker.main.getByRole("radio", { name: `The present carers: ${PRESENT}` }).isChecked());
    await worker.choose(WHICH_CARERS, "Carers to whom the child is to move");
    await typeNames(worker, "Names of the carers", ["Kit Fenwik", "Jo Fenwick"]);
    await look(worker, "carers-book");
    await worker.save("Book");
    const { id, booking, heldOn } = await openBooking(stage, worker);
    assert.deepEqual([booking.about, booking.carers], ["next_carers", ["Kit Fenwik", "Jo Fenwick"]]);
    await worker.follow("Correct the carers");
    await typeNames(worker, "Carers", ["Kit Fenwick"]);
    await worker.save("Save the carers");
    assert.match(await worker.main.innerText(), /Carers\s+Kit Fenwick and Jo Fenwick/);
    await look(worker, "carers-booking");

    const sitting = `/sittings/${booking.sittingId}`;
    await sendPapers(stage, id);
    await attend(stage, sitting);
    const user = await stage.signIn(ADMINISTRATOR);
    await read(user, sitting, "Carers: Kit Fenwick and Jo Fenwick");
    await read(user, `/bookings/${id}/decision`, /Carers\s+Kit Fenwick and Jo Fenwick/);
    await user.choose("What was decided?", "Approved");
    await user.main.getByLabel("What was said").fill("The carers spoke.");
    await user.main.getByRole("group", { name: "Carers" }).getByRole("textbox").nth(1).fill("Joanna Fenwick");
    await user.fillIn(heldOn);
    await look(user, "carers-item");
    await user.save("Save and stay");
    const both = /Carers:?\s+Kit Fenwick and Joanna Fenwick/;
    for (const path of [`/bookings/${id}`, sitting, `${sitting}/minutes`, `${child}/history`]) {
      assert.doesNotMatch(await read(user, path, both, `Decided on ${written(heldOn)}`), /Robin Heath|Jo Fenwick/);
    }
    await read(user, child, both, `Foster carer: ${PRESENT}`);
    await look(user, "carers-child");
    await user.open(`/follow-ups/${(await tasks(stage, "kind=letter"))[0].id}`);
    const letter = textOf(await user.download("Download the letter (PDF)"));
    assert(letter.includes("Dear Kit Fenwick and Joanna Fenwick") && !letter.includes(PRESENT), letter);
    await worker.leave();
    await user.leave();
  });

  test("asks for the carers of several children, and gives a sibling the same ones", async () => {
    await addFostered(stage, "Wren");
    await addChild(stage, "Ash");
    const { sitting } = await stage.call(ADMINISTRATOR, "GET", `/next-free-sitting?requestType=${MATCH}`);
    const path = `/sittings/${sitting.id}`;
    const user = await stage.signIn(ADMINISTRATOR, `${path}/book`);
    await user.choose(REQUEST, "Permanent fostering match");
    for (const name of ["Wren", "Ash"]) await user.main.getByRole("checkbox", { name }).check();
    await user.save("Book them");
    const wrens = user.main.getByRole("group", { name: "Carers for Wren" }).getByRole("textbox");
    assert.equal(await wrens.inputValue(), PRESENT);
    await typeNames(user, "Carers for Ash", ["Sam Moor"]);
    await look(user, "carers-several");
    await user.save("Save the carers");

    await user.open(`/children/${await addFostered(stage, "Lark")}/book`);
    await user.choose(REQUEST, "Permanent fostering match");
    await user.choose(
      "brother or sister",
      `With Ash Example on ${written(sitting.heldOn)} (not recorded as a brother or sister)`,
    );
    await user.choose("same carers", "Yes");
    assert.match(await user.main.innerText(), /Carers: Sam Moor, as for Ash Example/);
    // No record says that they are siblings.
    assert.match(await user.doubts("Book"), /No record/);
    await user.save("Save anyway");
    const { entries } = await stage.call(ADMINISTRATOR, "GET", `${path}/agenda`);
    assert.deepEqual(entries.map((/** @type {any} */ it) => `${it.givenName}: ${it.carers}`).toSorted(), [
      "Ash: Sam Moor",
      "Lark: Sam Moor",
      "Wren: Robin Heath",
    ]);

    await user.follow("Ash Example");
    await user.follow(/^Send: Agency/);
    const report = { name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("About Sam.") };
    await user.main.getByLabel("File", { exact: true }).setInputFiles(report);
    await user.save("Send the paper");
    await user.follow("Lark Example");
    const shared = user.main.getByRole("row", { name: "Sent with the booking of Ash Example" });
    const button = await shared.getByRole("button").textContent();
    assert.equal((await user.download(button ?? "")).content.toString(), "About Sam.");
    await look(user, "carers-shared-paper");
    await user.leave();
  });

  test("an applicant's case is marked as a carer's, and its page then asks nothing about care", async () => {
    const child = `/children/${await addChild(stage, "Kit", { dateOfBirth: "1980-05-04" })}`;
    const user = await stage.signIn(ADMINISTRATOR, `${child}/details`);
    await user.choose("Whose record is this?", "A carer's");
    await user.save("Save the details");
    assert.doesNotMatch(await read(user, child, "A carer's own record"), /child|in care/i);
    await look(user, "carer-page");
    await user.leave();
  });

  test("a corrected word withdraws nothing, and asks once about the letter that was sent", async () => {
    const { children, heldOn } = await begin(stage, [["Ash"]]);
    const [{ bookingId, caseId }] = children;
    const user = await stage.signIn(ADMINISTRATOR, `/bookings/${bookingId}/decision`);
    await user.choose("What was decided?", "Approved");
    await user.main.getByLabel("Reasons", { exact: true }).fill("A good mtach.");
    await user.fillIn(heldOn);
    await user.save("Save and stay");
    const letter = `/follow-ups/${(await tasks(stage, "kind=letter"))[0].id}`;
    await read(user, letter, "This letter has no addressee.");
    await user.follow("Write the letter");
    assert.equal(await user.save("Save the letter"), "The draft is saved, but is not complete.");
    await user.follow("Write the letter");
    await typeNames(user, "Who is the letter to?", ["Kit Fenwick", "Jo Fenwick"]);
    await look(user, "corrected-addressee");
    assert.match(await user.save("Save the letter"), /^The letter is saved/);
    await user.save("Mark as sent");

    await stage.moveClock(later(heldOn, 1));
    const open = async () => (await tasks(stage, `caseId=${caseId}`)).filter((it) => it.followUp.kind !== "notice");
    const before = (await open()).map(({ id }) => id);
    const chair = await stage.signIn("panel_chair", `/bookings/${bookingId}/correction`);
    await chair.main.getByLabel("Reasons", { exact: true }).fill("A good match.");
    await chair.main.getByLabel("What was wrong?").fill("A typing error.");
    await look(chair, "corrected-form");
    await chair.save("Save the correction");
    await chair.leave();
    const added = (await open()).filter(({ id }) => !before.includes(id));
    assert.deepEqual(
      added.map(({ followUp }) => followUp.code),
      ["check_sent_letter"],
    );

    const history = await read(user, `/children/${caseId}/history`, /Earlier version.*mtach.*A typing error/s);
    assert.doesNotMatch(history, /withdrawn/i);
    assert.equal(history.split("A good match.").length, 2);
    const rows = await user.main.getByRole("row").allInnerTexts();
    assert.deepEqual(rows, [...new Set(rows)]);
    await look(user, "corrected-history");

    await read(user, `/follow-ups/${added[0].id}`, "The decision still stands.");
    await look(user, "corrected-task");
    await user.follow("Send the letter again");
    await user.fillIn(heldOn);
    await user.save("Reopen the task");
    assert.match(
      textOf(await user.download("Download the letter (PDF)")),
      /Dear Kit Fenwick and Jo Fenwick.*A good match\./,
    );
    await user.save("Mark as sent");
    assert.deepEqual(await tasks(stage, "code=check_sent_letter"), []);
    await user.leave();
  });
});

test("dudley: a refusal of the panel's recommendation has its own day and its own maker", async (context) => {
  const stage = await startStage("dudley", "--children", "0");
  context.after(() => stage.stop());
  const { children, path, heldOn } = await begin(stage, [["Wren", "Lark"]]);
  const [booking, child] = [`/bookings/${children[0].bookingId}`, `/children/${children[0].caseId}`];
  const user = await stage.signIn(ADMINISTRATOR, `${booking}/decision`);
  await user.choose("What was decided?", "Recommend: Ratified");
  await user.main.getByLabel("What was said").fill("The carers spoke.");
  await user.main.getByLabel("Reasons", { exact: true }).fill("The children are at home there.");
  await user.main.getByRole("button", { name: "Add to Further actions" }).press("Enter");
  await user.main.getByLabel("What is to be done").fill("Ring the school.");
  await user.fillIn(heldOn);
  await look(user, "refused-recommend");
  assert.match(await user.save("Save and next"), /the recommendation for each child/);
  assert.equal(user.addresses.filter((address) => address.endsWith("/recommendation")).length, 1);
  for (const { caseId } of children) {
    await read(user, `/children/${caseId}`, "Waiting for the decision", "Ring the school.");
  }
  for (const screen of [booking, path, `${child}/history`]) await read(user, screen, "Waiting for the decision");

  const decidedOn = later(heldOn, 2);
  await stage.moveClock(decidedOn);
  await user.open(`${booking}/decision`);
  await user.main.getByRole("radio", { name: /^Refused \(decided by: Head of service/ }).press("Space");
  await user.main.getByLabel("Who decided?").fill("Harper Example");
  await user.main.getByLabel("Reasons", { exact: true }).fill("The support plan is missing.");
  await user.main.getByLabel(/^The same outcome/).uncheck();
  await user.fillIn(decidedOn);
  await look(user, "refused-decide");
  await user.save("Save and stay");
  const both = [
    `Recommended on ${written(heldOn)} by the panel`,
    `Decision: Refused. Decided on ${written(decidedOn)} by Harper Example, Head of service.`,
  ];
  const screens = { booking, minutes: `${path}/minutes`, history: `${child}/history`, child };
  for (const [name, screen] of Object.entries(screens)) {
    assert.doesNotMatch(await read(user, screen, ...both), /Waiting for the decision|panel did not agree/);
    await look(user, `refused-${name}`);
  }
  await read(user, path, ...both, /Lark Example.*Waiting for the decision/s);
  await look(user, "refused-sitting");
  await user.leave();
});

test("somerset: an emergency decision comes to the next sitting as one, and is ratified there", async (context) => {
  const stage = await startStage("somerset", "--children", "0");
  context.after(() => stage.stop());
  const child = `/children/${await addChild(stage, "Ash")}`;
  const user = await stage.signIn(ADMINISTRATOR, `${child}/decision`);
  await user.choose("What was the request?", "Placement move");
  await user.choose("What was decided?", "Agreed");
  await user.main.getByLabel(/could not wait/).fill("The carer is in hospital.");
  await user.main.getByLabel(/^Who decided/).fill("Harper Example");
  await user.fillIn("2026-03-02");
  await user.save("Record the decision");
  const urgent = "Decided outside panel on 2 March 2026 by Harper Example";
  assert.doesNotMatch(await read(user, child, urgent, "Agreed", "Waiting for ratification"), /Ratified/);
  await look(user, "urgent-child-waiting");

  const [task] = await tasks(stage, "code=ratify_urgent_decision");
  await read(user, `/follow-ups/${task.id}`, /Next sitting that can take it\s+5 March 2026/);
  await user.follow("Book a panel");
  await user.main.getByText("Why it could not wait: The carer is in hospital.").waitFor();
  await user.fillIn("2026-03-02");
  await look(user, "urgent-book");
  await user.save("Book");
  const { id, booking, heldOn } = await openBooking(stage, user);
  assert.equal(heldOn, "2026-03-05");

  const sitting = `/sittings/${booking.sittingId}`;
  await sendPapers(stage, id);
  await attend(stage, sitting);
  await read(user, sitting, urgent, "The carer is in hospital.", "Waiting for ratification");
  await look(user, "urgent-sitting");
  await read(user, `/bookings/${id}/decision`, urgent, "The carer is in hospital.");
  await user.choose("What was decided?", "Ratified");
  await user.main.getByLabel("What was said").fill("The move has gone well.");
  await user.fillIn(heldOn);
  await look(user, "urgent-item");
  await user.save("Save and next");
  await read(user, `${sitting}/minutes`, urgent, "The carer is in hospital.", "Ratified. Decided on 5 March 2026");
  await look(user, "urgent-minutes");
  assert.doesNotMatch(await read(user, child, urgent, "Ratified on 5 March 2026"), /Waiting for ratification/);
  await look(user, "urgent-child");
  await user.leave();
});
