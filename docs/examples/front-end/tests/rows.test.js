// Staff do what the sandbox's own rows say, and book siblings together.
import assert from "node:assert/strict";
import { after, beforeEach, test } from "node:test";
import { ADMINISTRATOR } from "./support/sitting.js";
import { startStage } from "./support/stage.js";

const MANAGER = "team_manager";
const WORKER = "social_worker";
const REQUEST = "Permanent fostering match";

const stage = await startStage("bradford", "--with-work");
after(() => stage.stop());
beforeEach(() => stage.reset());

/** @type {(list: string) => Promise<any[]>} */
const rowsOf = async (list) => (await stage.call(MANAGER, "GET", `/overdue-children?list=${list}`)).items;

test("each link of a row opens a form", async () => {
  const user = await stage.signIn(MANAGER);
  const links = user.main.locator(".reason").getByRole("link", { name: /^(?!See )/ });
  let followed = 0;
  for (const list of ["overdue", "due_soon", "waiting_longest", "missing_data", "questions"]) {
    await user.open(`/weekly-list?list=${list}`);
    for (const name of new Set(await links.allInnerTexts())) {
      await user.follow(links.filter({ hasText: name }));
      assert(
        (await user.main.locator("form, select, input").count()) > 0,
        `${list}, ${name}: ${await user.main.innerText()}`,
      );
      await user.open(`/weekly-list?list=${list}`);
      followed++;
    }
  }
  assert(followed >= 3);
  await user.leave();
});

test("the list of missing data has a table to fill in", async () => {
  const [{ reference }] = await rowsOf("missing_data");
  const user = await stage.signIn(MANAGER, "/weekly-list?list=missing_data");
  const { name, content } = await user.download("Download the table of missing facts (CSV)");
  assert.equal(name, "missing.csv");
  assert.match(content.toString(), /^\uFEFF?reference,fact,label,expectedForm,value,/);
  assert(content.includes(`\n${reference},`));
  await user.leave();
});

test("a long wait leaves the list once a manager accepts it", async () => {
  const row = (await rowsOf("waiting_longest")).find(
    ({ reason }) => reason.step.canAcceptDelay || reason.step.kind === "accept_delay",
  );
  const user = await stage.signIn(MANAGER, "/weekly-list?list=waiting_longest");
  await user.follow(
    user.main.getByRole("row", { name: row.reference }).getByRole("link", { name: "Accept the delay" }),
  );
  await user.main.getByLabel("Accept the delay until").fill("2026-06-01");
  await user.fillIn("2026-06-01");
  assert.equal(await user.save("Accept the delay"), "The delay is accepted.");
  assert(
    !(await rowsOf("waiting_longest")).some(
      ({ caseId, reason }) => caseId === row.caseId && reason.code === row.reason.code,
    ),
  );
  await user.leave();
});

test("the administrator sees when a paper is due and from whom, chases it, and says that it arrived in time", async () => {
  const { id, sittingId } = (await stage.call(ADMINISTRATOR, "GET", "/bookings?status=listed")).items.at(-1);
  const due = /Papers due\s+5 March 2026 at 13:00/;
  await stage.moveClock("2026-03-05");
  const user = await stage.signIn(ADMINISTRATOR, `/sittings/${sittingId}`);
  assert.match(await user.main.innerText(), due);
  assert.match(await user.main.innerText(), /Waiting for approval\s+Long term fostering matching report/);
  const { socialWorkerName } = (await stage.call(ADMINISTRATOR, "GET", `/sittings/${sittingId}/agenda`)).entries.find(
    (/** @type {any} */ it) => it.bookingId === id,
  );
  assert.match(await user.main.innerText(), new RegExp(`Missing\\s+Long term.*\\s+Social worker: ${socialWorkerName}`));
  await user.follow(
    user.main.getByRole("row", { name: /^Submit the missing/ }).getByRole("link", { name: "About this task" }),
  );
  assert.match(
    await user.main.innerText(),
    new RegExp(`Social worker: ${socialWorkerName}\\s+Papers to send\\s+Long term`),
  );
  await user.follow("Set a reminder");
  await user.main.getByLabel("Send a reminder on").fill("2026-03-06");
  assert.equal(await user.save("Save"), "The task is changed. Its reminder is on 6 March 2026.");
  assert.match(await user.main.innerText(), /Reminder\s+6 March 2026/);
  await user.follow("Change the reminder");
  assert.equal(await user.main.getByLabel("Send a reminder on").inputValue(), "2026-03-06");
  await user.main.getByLabel("Send a reminder on").fill("");
  await user.save("Save");
  assert.match(await user.main.innerText(), /Reminder\s+Set a reminder/);

  await user.open(`/bookings/${id}`);
  assert.match(await user.main.innerText(), due);
  await user.follow(/^Send: /);
  await user.main.getByLabel("Date and time of arrival").fill("2026-03-05T12:45");
  await user.main.getByLabel("Where the paper is kept").fill("Case system");
  await user.save("Send the paper");
  const [{ receivedAt, late }] = (await stage.call(ADMINISTRATOR, "GET", `/bookings/${id}`)).checklist;
  assert.deepEqual([new Date(receivedAt).toISOString(), late], ["2026-03-05T12:45:00.000Z", false]);
  await user.leave();
});

test("a manager asks the chair to keep a booking, and hears back", async (context) => {
  const derby = await startStage("derby", "--with-work");
  context.after(() => derby.stop());
  const { heldOn } = (await derby.call(MANAGER, "GET", "/bookings?status=listed")).items.at(-1);
  await derby.moveClock(heldOn);
  const [{ id }] = (await derby.call(MANAGER, "GET", "/bookings?status=removed_from_list")).items;
  const manager = await derby.signIn(MANAGER, `/bookings/${id}`);
  assert.match(await manager.main.innerText(), /Taken off for late papers/);
  await manager.follow(/^Ask the chair/);
  await manager.main.getByLabel("What do you ask for, and why?").fill("Please keep it on.");
  await manager.save("Send to the chair");

  const chair = await derby.signIn("panel_chair");
  await chair.follow(/^About the sitting of .*: Please keep it on/);
  await chair.follow("Agree, and put it back on the agenda");
  await chair.choose("In which post was it agreed?", "Head of service specialist services");
  await chair.fillIn(heldOn);
  await chair.save("Put it back");
  await chair.save("Send my answer");
  await chair.leave();

  await manager.open("/tasks");
  await manager.follow(/^1 of your requests has news/);
  await manager.leave();
});

test("a social worker sees that a sitting is cancelled, and where the booking has moved", async () => {
  const { id, sittingId, heldOn } = (await stage.call(WORKER, "GET", "/bookings?status=listed")).items.at(-1);
  await stage.call(ADMINISTRATOR, "PATCH", `/sittings/${sittingId}`, { status: "cancelled", reason: "No chair." });
  const user = await stage.signIn(WORKER);
  assert.match(await user.main.innerText(), /The sitting of .* is cancelled, and .* needs another/);
  await user.open(`/bookings/${id}`);
  await user.follow("Ask the administrator to move it to another sitting");
  await user.main.getByLabel("What do you ask for, and why?").fill("Not the next one, please.");
  await user.save("Send to the administrator");
  const tasks = (await stage.call(ADMINISTRATOR, "GET", "/tasks?mine=true&code=other_action")).items;
  assert(tasks.some((/** @type {any} */ it) => it.followUp.details.aboutBookingId === id));
  const { items } = await stage.call(ADMINISTRATOR, "GET", `/sittings?status=scheduled&heldFrom=${heldOn}`);
  await stage.call(ADMINISTRATOR, "POST", `/bookings/${id}/relocation`, {
    sittingId: items[1].id,
    reason: "Cancelled.",
  });
  await user.open("/sittings");
  await user.open("/tasks");
  assert.match(await user.main.innerText(), /My children at panel[^]*Moved here from another sitting/);
  await user.leave();
});

test("a social worker books a child together with a sibling", async () => {
  const user = await stage.signIn(WORKER);
  const bookings = [];
  for (const givenName of ["Wren", "Lark"]) {
    const details = {
      reference: givenName,
      givenName,
      familyName: "Example",
      dateOfBirth: "2016-05-04",
      socialWorker: WORKER,
      team: "north",
    };
    const { id } = await stage.call("panel_administrator", "POST", "/cases", details);
    await user.open(`/children/${id}/book`);
    await user.choose("What is the panel asked to consider?", REQUEST);
    if (bookings.length > 0) {
      await user.choose("brother or sister", await user.main.getByText(/^With Wren Example on /).innerText());
      await user.choose("same carers", "Yes");
    } else {
      await user.choose("Which carers", "The present carers");
      await user.main.getByLabel("Name", { exact: true }).fill("Robin Heath");
    }
    /** @type {boolean} */
    const isUnlinked = bookings.length > 0;
    if (isUnlinked) assert.match(await user.doubts("Book"), /No record says that these children are brothers/);
    assert.equal(await user.save(isUnlinked ? "Save anyway" : "Book"), "The child is booked.");
    bookings.push((await stage.call(WORKER, "GET", `/bookings?caseId=${id}`)).items[0]);
  }
  const [first, second] = await Promise.all(bookings.map(({ id }) => stage.call(WORKER, "GET", `/bookings/${id}`)));
  assert(first.booking.itemId);
  assert.deepEqual(second.booking.carers, ["Robin Heath"]);
  assert.equal(second.booking.itemId, first.booking.itemId);
  assert(!JSON.stringify(second.findings).includes("same_carers_unknown"));
  assert.match(await user.main.innerText(), /Heard together with\s+Wren Example/);
  await user.leave();
});
