// Staff with one role each take a child from an overdue row to approved minutes and a letter, on different days, in the browser alone.
// The variable POLICIES has councils' codes or rulebooks' files, separated by commas.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { startStage } from "./support/stage.js";

/** @typedef {Awaited<ReturnType<typeof startStage>>} Stage */
/** @typedef {{ panel: { code: string, label: string }, request: string, outcome: string, hasLetter: boolean }} Matter */

const policies = (process.env.POLICIES || "derby").split(",");
const ADMINISTRATOR = "panel_administrator";
/** The sitting is the first from its date. The numbers are days after the sitting. */
const DAYS = {
  start: "2026-03-02",
  papers: "2026-03-04",
  advice: "2026-03-05",
  sitting: "2026-03-23",
  minutes: 1,
  signing: 2,
  letter: 3,
};
const NO_PLAN = "statutory_permanence_plan_overdue";
const ACTION = "Visit the aunt.";
const CARER = "Robin Heath";
const DISCUSSION = "The carer described the last year.";
const FURTHER_TEXT = "Thank you for coming.";

/** @type {(pdf: { content: Buffer }) => string} */
const textOf = ({ content }) =>
  execFileSync("pdftotext", ["-", "-"], { input: content, encoding: "utf8" }).replace(/\s+/g, " ");

/** @type {(day: string, days: number) => string} */
const after = (day, days) => new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10);

/**
 * Asks the policy for a request that a panel can approve itself, preferably one that leads to a letter. Returns the labels that staff see.
 * @type {(stage: Stage) => Promise<Matter>}
 */
async function findMatter({ call }) {
  const lists = (await call(ADMINISTRATOR, "GET", "/codes?limit=200")).items;
  const requests = lists.find((/** @type {any} */ it) => it.name === "request_types").codes;
  /** @type {Matter[]} */
  const matters = [];
  for (const panel of (await call(ADMINISTRATOR, "GET", "")).panels) {
    for (const requestType of panel.requestTypes) {
      const { outcomes } = await call(ADMINISTRATOR, "POST", "/evaluations/decision", { facts: { requestType } });
      const outcome = outcomes.find((/** @type {any} */ it) => it.favourable && !it.recommendationFirst);
      if (!outcome) continue;
      const followUp = await call(ADMINISTRATOR, "POST", "/evaluations/follow-up", {
        facts: { requestType, outcome: outcome.code },
      });
      const request = requests.find((/** @type {any} */ it) => it.code === requestType).label;
      matters.push({
        panel,
        request,
        outcome: outcome.label,
        hasLetter: JSON.stringify(followUp).includes('"kind":"letter"'),
      });
    }
  }
  return matters.find((it) => it.hasLetter) ?? matters[0];
}

/** The sandbox's children are imported, so their rows end in the case system. This child's records are kept here. @type {(stage: Stage) => Promise<string>} */
async function addChild({ call }) {
  const details = {
    reference: "CH-1",
    givenName: "Wren",
    familyName: "Example",
    dateOfBirth: "2016-05-04",
    socialWorker: "social_worker",
    team: "north",
  };
  const { id } = await call(ADMINISTRATOR, "POST", "/cases", details);
  const episode = {
    kind: "episode",
    startedOn: "2025-09-01",
    details: { start: "S", legalStatus: "C2", placement: "U6" },
  };
  for (const event of [
    episode,
    { kind: "review", startedOn: "2025-09-22" },
    { kind: "review", startedOn: "2025-12-15" },
  ]) {
    await call(ADMINISTRATOR, "POST", `/cases/${id}/care-events`, event);
  }
  return "Wren Example";
}

/** The social worker ends a child's overdue row, names the carer and books the child. @type {(stage: Stage, matter: Matter) => Promise<string>} */
async function book(stage, { panel, request }) {
  const sittings = (await stage.call(ADMINISTRATOR, "GET", `/sittings?panel=${panel.code}&heldFrom=${DAYS.sitting}`))
    .items;
  const heldOn = new Date(sittings[0].heldOn).toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" });
  const child = await addChild(stage);
  const worker = await stage.signIn("social_worker");
  const overdue = async () =>
    (await stage.call(ADMINISTRATOR, "GET", "/exceptions?limit=200")).items.some(
      (/** @type {any} */ it) => it.reference === "CH-1" && it.finding.code === NO_PLAN,
    );
  assert(await overdue(), "the child has no overdue plan");
  const row = worker.main.getByRole("row").filter({ hasText: child });
  await worker.follow(row.getByRole("link", { name: /^(Record|Fill in): / }));
  // A council can have a form of its own for the plan, in which no single field is required.
  const isOwnForm = (await worker.page.locator("h1").innerText()) === "Fill in a form";
  if (!isOwnForm) await worker.choose("Plan", "Permanent fostering");
  await worker.fillIn(DAYS.start, isOwnForm);
  await worker.save(isOwnForm ? "Save the form" : "Record it");
  assert.equal(await worker.page.locator("h1").innerText(), "My work");
  assert(!(await overdue()), "the row has not ended");

  await worker.follow("See all my children");
  await worker.follow(child);
  await worker.unfold("More actions");
  await worker.follow("Change details or carers");
  await worker.main.getByRole("button", { name: /^Add/ }).press("Enter");
  await worker.main.getByRole("combobox", { name: "Role" }).last().selectOption({ label: "Foster carer" });
  await worker.main.getByLabel("Name, for a carer").last().fill(CARER);
  await worker.save("Save the details");

  await worker.follow("Book a panel");
  await worker.choose("What is the panel asked to consider?", request);
  await worker.choose("Which sitting?", `${heldOn}, ${panel.label}`);
  // Only a request about carers asks for them.
  for (const radio of await worker.main.getByRole("radio", { name: `The present carers: ${CARER}` }).all())
    await radio.press("Space");
  assert.equal(await worker.save("Book"), "The child is booked.");
  await worker.leave();
  return child;
}

/** Signs in, and opens the child's booking by a search. @type {(stage: Stage, role: string, child: string, matter: Matter) => Promise<import("./support/user.js").User>} */
async function openBooking(stage, role, child, { request }) {
  const user = await stage.signIn(role);
  await user.follow("Find a child");
  await user.main.getByLabel(/^Name/).fill(child.split(" ").at(-1) ?? "");
  await user.press("Search");
  await user.follow(child);
  await user.follow(request);
  return user;
}

/** @type {(stage: Stage, child: string, matter: Matter) => Promise<void>} */
async function sendPapers(stage, child, matter) {
  await stage.moveClock(DAYS.papers);
  const worker = await openBooking(stage, "social_worker", child, matter);
  const missing = worker.main.getByRole("row").filter({ has: worker.page.getByText("Missing", { exact: true }) });
  for (let left = await missing.count(); left > 0; left--) {
    await worker.follow(missing.getByRole("link", { name: /^Send/ }));
    await worker.fillIn(DAYS.papers);
    await worker.main
      .getByLabel("File", { exact: true })
      .setInputFiles({ name: "notes.txt", mimeType: "text/plain", buffer: Buffer.from("An invented paper.") });
    assert.equal(await worker.save("Send the paper"), "The paper and its file are saved.");
  }
  assert.equal(await missing.count(), 0);
  await worker.leave();

  await stage.moveClock(DAYS.advice);
  const lawyer = await openBooking(stage, "legal_adviser", child, matter);
  await lawyer.follow("Record legal advice");
  await lawyer.fillIn(DAYS.advice);
  await lawyer.save("Record the advice");
  await lawyer.leave();
}

/** @type {(stage: Stage, child: string, matter: Matter, sitting: string, day: string) => Promise<void>} */
async function decide(stage, child, matter, sitting, day) {
  await stage.moveClock(day);
  const administrator = await stage.signIn(ADMINISTRATOR, sitting);
  await administrator.follow("Record attendance");
  const members = await administrator.main
    .getByRole("group", { name: "Members who are present" })
    .getByRole("checkbox")
    .all();
  for (const member of members) {
    assert(!(await member.isChecked()), "a member is marked present at the start");
    await member.press("Space");
  }
  await administrator.save("Save the attendance");
  assert.match(await administrator.main.innerText(), /Quorum.*\s+(Quorate|No quorum rule).*panel may decide/s);
  await administrator.leave();

  const chair = await stage.signIn("panel_chair");
  await chair.follow(/^Today's sitting/);
  assert.match(await chair.main.getByRole("row", { name: child }).first().innerText(), /Not in the pack|Complete/);
  assert(textOf(await chair.download("Pack (PDF)")).includes(child), "the pack lacks the child");
  await chair.follow("Start with the first item");
  await chair.choose("What was decided?", matter.outcome);
  await chair.main.getByRole("button", { name: /^Add to Further actions/ }).press("Enter");
  await chair.main.getByLabel("What is to be done").fill(ACTION);
  await chair.fillIn(day);
  assert.equal(await chair.save("Save and next"), `Saved for ${child}: the decision.`);
  await chair.leave();
}

/** @type {(stage: Stage, child: string, sitting: string, day: string) => Promise<void>} */
async function approveMinutes(stage, child, sitting, day) {
  await stage.moveClock(after(day, DAYS.minutes));
  const administrator = await stage.signIn(ADMINISTRATOR, sitting);
  await administrator.follow("Minutes");
  await administrator.save("Start the minutes");
  assert((await administrator.main.innerText()).includes(`No discussion is written for: ${child}`));
  await administrator.follow(/^Write what was said/);
  await administrator.main.getByLabel("What was said").fill(DISCUSSION);
  await administrator.save("Save and next");
  await administrator.leave();

  await stage.moveClock(after(day, DAYS.signing));
  const chair = await stage.signIn("panel_chair", `${sitting}/minutes`);
  assert((await chair.main.innerText()).includes(ACTION), "the chair does not see the panel's action");
  await chair.follow("Approve the minutes");
  assert.equal(await chair.save("Approve"), "The minutes are approved.");
  assert(textOf(await chair.download("Download the minutes (PDF)")).includes(DISCUSSION));
  await chair.leave();
}

/** If the policy has no letter, another task of the decision takes its place. @type {(stage: Stage, child: string, matter: Matter, sitting: string, day: string) => Promise<void>} */
async function sendLetter(stage, child, { hasLetter }, sitting, day) {
  await stage.moveClock(day);
  const administrator = await stage.signIn(ADMINISTRATOR, `${sitting}/minutes`);
  await administrator.follow("Send out the minutes");
  await administrator.main.getByRole("checkbox", { name: "Social worker", exact: true }).check();
  await administrator.save("Record as sent");
  await administrator.follow("Sitting");
  if (hasLetter) {
    await administrator.follow((await stage.call(ADMINISTRATOR, "GET", "/tasks?kind=letter")).items[0].title);
    await administrator.follow("Write the letter");
    await administrator.main.getByLabel("Further text").fill(FURTHER_TEXT);
    await administrator.fillIn(day);
    await administrator.save("Save the letter");
    const letter = textOf(await administrator.download("Download the letter (PDF)"));
    assert(letter.includes(child) && letter.includes(FURTHER_TEXT), letter);
    await administrator.fillIn(day);
    assert.equal(await administrator.save("Mark as sent"), "The letter is recorded as sent.");
  } else {
    const tasks = (await stage.call(ADMINISTRATOR, "GET", `/tasks?sittingId=${sitting.split("/").at(-1)}&kind=action`))
      .items;
    await administrator.follow(
      tasks.find((/** @type {any} */ it) => it.followUp.decisionId && it.nextOperation === "completeTask").title,
    );
    assert.equal(await administrator.save("Mark as done"), "The task is done.");
  }
  await administrator.leave();
}

for (const policy of policies) {
  test(`${policy}: from an overdue row to approved minutes and a letter`, async (context) => {
    const stage = await startStage(policy);
    context.after(() => stage.stop());
    const matter = await findMatter(stage);
    context.diagnostic(`${matter.request}: ${matter.outcome}${matter.hasLetter ? "" : " (the policy has no letter)"}`);
    const child = await book(stage, matter);
    const [{ sittingId, heldOn }] = (await stage.call(ADMINISTRATOR, "GET", "/bookings")).items;
    const sitting = `/sittings/${sittingId}`;
    await sendPapers(stage, child, matter);
    await decide(stage, child, matter, sitting, heldOn);
    await approveMinutes(stage, child, sitting, heldOn);
    await sendLetter(stage, child, matter, sitting, after(heldOn, DAYS.letter));

    const [minutes] = (await stage.call(ADMINISTRATOR, "GET", `${sitting}/minutes`)).items;
    assert.deepEqual([minutes.status, minutes.approvedOn], ["distributed", after(heldOn, DAYS.signing)]);
    assert.equal((await stage.call(ADMINISTRATOR, "GET", "/decisions")).items.length, 1);
  });
}
