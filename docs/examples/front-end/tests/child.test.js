// A child's page says what was not checked, and staff record a breakdown, which puts a booking in doubt.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, beforeEach, test } from "node:test";
import { inspect } from "./support/inspect.js";
import { startStage } from "./support/stage.js";

/** @typedef {import("./support/user.js").User} User */

const HEAD = "head_of_service";
const WORKER = "social_worker";
const folder = process.env.PICTURES;

const stage = await startStage("east-riding", "--england", "--children", "40");
after(() => stage.stop());
beforeEach(() => stage.reset());

/** @type {(user: User, name: string) => Promise<void>} */
const look = (user, name) => inspect(user.page, name, folder && join(folder, name));

/** A child whom staff keep here, with reviews in time. @type {(placement: string, option: string, plannedOn: string, at?: typeof stage) => Promise<string>} */
async function newChild(placement, option, plannedOn, { call } = stage) {
  const { id } = await call("panel_administrator", "POST", "/cases", {
    reference: "CH-NEW",
    givenName: "Wren",
    familyName: "Example",
    dateOfBirth: "2019-05-04",
    socialWorker: WORKER,
    team: "north",
  });
  for (const event of [
    { kind: "episode", startedOn: "2025-06-02", details: { start: "S", legalStatus: "C2", placement } },
    ...["2025-06-23", "2025-09-15", "2025-11-26"].map((startedOn) => ({ kind: "review", startedOn })),
    { kind: "permanence_plan", startedOn: plannedOn, details: { option } },
  ])
    await call(WORKER, "POST", `/cases/${id}/care-events`, event);
  return id;
}

/** @type {(user: User, on: string) => Promise<void>} */
async function recordBreakdown(user, on) {
  await user.unfold("More actions");
  await user.follow("Record a move or a breakdown");
  await user.main.getByLabel("First day in the new placement").fill(on);
  await user.main.getByLabel("New placement", { exact: true }).selectOption({ label: "Children's home" });
  await user.choose("Why did the old placement end?", "The carer asked, because of the child's behaviour");
  await look(user, "child-move");
  assert.equal(await user.save("Record the move"), "The move is recorded.");
}

test("a plan leads to the form for its endorsement, and the page says what was not checked", async () => {
  const user = await stage.signIn(WORKER, `/children/${await newChild("U6", "adoption", "2026-01-09")}`);
  assert.match(await user.main.innerText(), /What was not checked/);
  assert.doesNotMatch(await user.main.innerText(), /Nothing is overdue/);
  await look(user, "child-not-checked");
  await user.unfold("Due before staff began to record steps here");
  await look(user, "child-not-checked-open");
  await user.follow("Record its endorsement: Review record");
  assert.match(await user.main.locator("form").innerText(), /endorse/i);
  await user.main.getByLabel("Which review it is").fill("2026-02-26");
  assert.match(await user.doubts("Save the form"), /No review is on record for this day.*26 November 2025/);
  await user.main.getByLabel("Which review it is").fill("2025-11-26");
  await user.save("Save the form");
  assert.match(await user.main.locator(".story").innerText(), /not long term\s+Since 2 June 2025/);
  await user.leave();
});

test("a breakdown is recorded, shown, corrected and removed", async () => {
  const child = `/children/${await newChild("U4", "permanent_fostering", "2025-09-15")}`;
  const user = await stage.signIn(WORKER, child);
  const story = () => user.main.locator(".story").innerText();
  await recordBreakdown(user, "2026-02-27");
  assert.match(await story(), /Lost a permanent home\s+27 February 2026\s+Reason: The carer asked/);
  assert.match(await story(), /Next review\s+Due by 27 February 2026\s+Brought forward from 26 May 2026/);
  await look(user, "child-lost-home");
  await user.follow("See the history");
  assert.match(
    await user.main
      .getByRole("row", { name: /^27 February/ })
      .first()
      .innerText(),
    /Lost a permanent home/,
  );
  await look(user, "child-history");

  await user.follow("Correct the last move");
  await user.choose("What has happened?", "The last move was recorded wrongly");
  await user.main.getByLabel("First day in the new placement").fill("2026-02-25");
  await user.save("Save the correction");
  assert.match(await story(), /Lost a permanent home\s+25 February 2026/);

  await user.follow("Record a move");
  await user.choose("What has happened?", "The last move did not happen");
  await user.fillIn("2026-03-02");
  await user.save("Remove the move");
  assert.doesNotMatch(await story(), /Lost a permanent home|Brought forward|Children's home/);
  assert.equal(await user.page.locator(".govuk-notification-banner .warning").count(), 0);
  await user.leave();
});

test("a child from files has earlier steps that are not checked, and moves in the case system", async () => {
  /** @type {{ caseId: string }[]} */
  const rows = (await stage.call(HEAD, "GET", "/overdue-children?list=in_care")).items;
  const all = await Promise.all(rows.map((row) => stage.call(HEAD, "GET", `/cases/${row.caseId}/overview`)));
  const { id: caseId } = all.find(
    ({ steps, notChecked }) =>
      !JSON.stringify(steps).includes('"needsAction":true') && JSON.stringify(notChecked).includes("before_first_day"),
  );
  const user = await stage.signIn(HEAD, `/children/${caseId}`);
  assert.match(await user.main.innerText(), /Moves are recorded in your case system/);
  assert.match(await user.main.innerText(), /Nothing in what was checked\. But \d+ rules? w(as|ere) not checked/);
  await user.unfold("Due before staff began to record steps here");
  await look(user, "child-from-files");
  await user.unfold("More actions");
  await user.follow("Record a move or a breakdown");
  assert.match(await user.main.innerText(), /Record it in your case system/);
  assert.equal(await user.main.locator("form").count(), 0);
  await look(user, "child-move-elsewhere");
  await user.leave();
});

test("a booking is flagged after a breakdown, until its task is done", async (context) => {
  const own = await startStage("dudley");
  context.after(() => own.stop());
  const caseId = await newChild("U6", "permanent_fostering", "2025-09-15", own);
  const sitting = { panel: "fostering_panel", heldOn: "2026-04-29", reason: "An extra one." };
  const sittingId = (await own.call("panel_administrator", "POST", "/sittings", sitting)).made[0].id;
  const booking = { caseId, sittingId, requestType: "permanent_fostering_match", requestedBy: WORKER };
  await own.call(WORKER, "POST", "/bookings", booking);
  const user = await own.signIn(WORKER, `/children/${caseId}`);
  const warning = /The child moved on 2 March 2026, after the booking was made/;
  await recordBreakdown(user, "2026-03-02");
  assert.match(await user.main.innerText(), warning);
  assert.doesNotMatch(await user.main.innerText(), /Wait for the panel/);
  await look(user, "child-booked");
  await user.open(`/sittings/${sittingId}`);
  assert.match(await user.main.innerText(), /Check this booking: the child moved on 2 March 2026/);
  await look(user, "child-agenda");
  await user.follow(/Wren Example/);
  assert.match(await user.main.innerText(), warning);
  await look(user, "child-booking");
  await user.follow(/^Withdraw or confirm the booking/);
  await look(user, "child-booking-task");
  await user.main.getByText("Withdraw the booking", { exact: true }).waitFor();
  await user.save("Keep the booking");
  await user.open(`/children/${caseId}`);
  assert.doesNotMatch(await user.main.innerText(), warning);
  await user.leave();
});

test("a worker finds a child by both names, and takes back a fact that was meant for another", async () => {
  const id = await newChild("U6", "adoption", "2026-01-09");
  await stage.call(WORKER, "PUT", `/cases/${id}/facts/placementDelayReviewedOn`, { value: "2026-02-02" });
  const user = await stage.signIn(WORKER);
  await user.follow("Find a child");
  await user.main.getByLabel(/^Name/).fill("exam wrën");
  await user.press("Search");
  await user.follow("Wren Example");
  await user.unfold("Facts that staff have entered");
  assert.match(await user.main.getByRole("row", { name: /2 February 2026/ }).innerText(), /By: (?!Someone)/);
  await user.follow(/^Take back: /);
  await look(user, "take-back-fact");
  await user.main.getByLabel("Why is it taken back?").fill("It is about another child.");
  assert.equal(await user.save("Take back the fact"), "The fact is taken back.");
  assert.doesNotMatch(await user.main.innerText(), /Facts that staff have entered/);
  await user.follow("See the history");
  assert.match(
    await user.main.innerText(),
    /Fact taken back: .*2 February 2026\s+By: .*another child.*Fact entered: /s,
  );
  await look(user, "facts-in-history");
  await user.leave();
});

test("access that would open nothing is questioned before it is given", async () => {
  const id = await newChild("U6", "adoption", "2026-01-09");
  await stage.call(HEAD, "PUT", `/cases/${id}/restriction`, { restricted: true, reason: "Known to staff." });
  const person = { reference: "other", name: "Quill Invented", kind: "staff", roles: [WORKER] };
  await stage.call("panel_administrator", "POST", "/people", person);
  const user = await stage.signIn(HEAD, `/access/${id}/person`);
  await user.main.getByLabel("Member of staff").selectOption({ label: "Quill Invented (Social worker)" });
  await user.main.getByLabel("Reason").fill("Helps out.");
  assert.match(await user.doubts("Give access"), /probably opens nothing.*lend it to them/);
  await user.press("Save anyway");
  await user.page.getByText("The access is recorded, but may not work.").waitFor();
  await look(user, "access-in-doubt");
  await user.leave();
});

test("a reviewing officer raises a concern, and sees why the manager has put it off", async () => {
  const officer = "independent_reviewing_officer";
  const id = await newChild("U6", "adoption", "2026-01-09");
  await stage.call(HEAD, "PATCH", `/cases/${id}`, { people: [{ role: officer, person: officer }] });
  const user = await stage.signIn(officer, `/children/${id}`);
  await user.follow("Raise a concern");
  await user.main.getByLabel("What is to be done?").fill("Say why no family is sought.");
  await user.main.getByLabel("By when?").fill("2026-03-09");
  await user.save("Save the action");
  const own = `/tasks?mine=true&code=other_action&caseId=${id}`;
  assert.deepEqual((await stage.call(WORKER, "GET", own)).items, []);
  const [task] = (await stage.call("team_manager", "GET", own)).items;

  const manager = await stage.signIn("team_manager", `/follow-ups/${task.id}`);
  assert.match(await manager.main.innerText(), /Asked by.*Asked on\s+2 March 2026/s);
  await manager.follow("Hand over or change the task");
  await manager.main.getByLabel("By when?").fill("2026-04-01");
  await manager.press("Save");
  assert.match(await manager.main.innerText(), /Say why it is put off/);
  await manager.main.getByLabel("If you put it off, why?").fill("The court sits first.");
  await manager.save("Save");
  await manager.leave();

  await user.follow("My work");
  await user.follow("1 of your requests has news from the last two weeks");
  assert.match(await user.main.innerText(), /Put off from 9 March 2026\.\s*The court sits first\./);
  await look(user, "asked");
  await user.open("/weekly-list?list=in_care&mine=true");
  const row = user.main.locator(`[data-row="${id}"]`);
  assert.match(await row.innerText(), /Raise a concern.*Put off from 9 March 2026: The court sits first\./s);
  await user.follow("Say why no family is sought.");
  await user.follow(user.main.getByText("Take back my request"));
  await user.fillIn("2026-03-02");
  await user.save("Drop the task");
  await user.leave();
});

test("a report is sent back and corrected, and an acceptance is challenged and taken back", async () => {
  const officer = "independent_reviewing_officer";
  const id = await newChild("U6", "adoption", "2026-01-09");
  await stage.call(HEAD, "PATCH", `/cases/${id}`, { people: [{ role: officer, person: officer }] });
  await stage.moveClock("2026-07-01");
  const { code } = (await stage.call(HEAD, "GET", `/cases/${id}/overview`)).steps[0].reason;
  const report = { code, reasons: "The officer was ill.", plan: "Hold it." };
  const written = await stage.call(WORKER, "POST", `/cases/${id}/exception-reports`, report);
  const manager = await stage.signIn("team_manager", `/exception-reports/${written.id}`);
  await manager.follow(manager.main.getByText("Send the report back"));
  await manager.main.getByLabel("What has to be corrected?").fill("The plan needs a date.");
  await manager.save("Send the report back");
  await look(manager, "report-sent-back");

  const worker = await stage.signIn(WORKER, `/children/${id}`);
  await worker.follow(/^Correct the exception report of 1 July 2026, which was sent back/);
  assert.match(await worker.main.innerText(), /The plan needs a date/);
  await worker.main.getByLabel("What will be done, and by when?").fill("Hold it by 9 July.");
  assert.match(await worker.save("Save the correction"), /The report is corrected/);
  await worker.open(`/children/${id}`);
  assert.match(await worker.main.innerText(), /Accepted delays and exception reports.*Replaced/s);
  await worker.leave();

  const accepted = await stage.call(HEAD, "POST", `/cases/${id}/exception-reports`, {
    ...report,
    acceptedUntil: "2026-12-01",
  });
  const user = await stage.signIn(officer, `/children/${id}`);
  await user.main.getByRole("link", { name: "Challenge the acceptance" }).first().waitFor();
  await user.follow("See why, and who accepted it");
  assert.doesNotMatch(await user.main.innerText(), /sign/i);
  await user.follow("Challenge the acceptance");
  await user.main.getByLabel("Why should it not be accepted?").fill("I am back.");
  await user.main.getByLabel("By when?").fill("2062-07-09");
  assert.match(await user.doubts("Send the challenge"), /over two years ahead/);
  await user.main.getByLabel("By when?").fill("2026-07-09");
  await look(user, "challenge");
  await user.save("Send the challenge");
  await user.leave();

  await manager.open(`/children/${id}`);
  assert.match(
    await manager.main.innerText(),
    /Look again at this delay: .*accepted until 1 December 2026\. I am back\./,
  );
  await manager.open(`/exception-reports/${accepted.id}`);
  await manager.follow(manager.main.getByText("Take back the report"));
  await manager.fillIn("2026-07-01");
  await manager.save("Take back the report");
  await manager.open(`/children/${id}`);
  assert.doesNotMatch(await manager.main.innerText(), /Delay accepted/);
  await manager.leave();
});
