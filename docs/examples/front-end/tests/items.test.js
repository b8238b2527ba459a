// What goes wrong around a sitting, and how staff prepare one.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, beforeEach, describe, test } from "node:test";
import { inspect } from "./support/inspect.js";
import { addChild, ADMINISTRATOR, begin, MATCH, prepareSitting } from "./support/sitting.js";
import { startStage } from "./support/stage.js";
import { EXAMPLE } from "./support/tools.js";

/** @typedef {import("./support/user.js").User} User */

/** Submits the form, and returns its errors. @type {(user: User, button: string, expected: RegExp) => Promise<string>} */
async function refusal(user, button, expected) {
  await user.press(button);
  const summary = user.page.locator(".govuk-error-summary").filter({ hasText: expected });
  await summary.waitFor();
  return summary.innerText();
}

describe("a panel that decides", async () => {
  const stage = await startStage("bradford", "--children", "0");
  after(() => stage.stop());
  beforeEach(() => stage.reset());

  test("says what was saved if the decision is refused, and corrects it later with its action", async () => {
    const { children, path } = await begin(stage, [["Ash"]]);
    const user = await stage.signIn(ADMINISTRATOR, `/bookings/${children[0].bookingId}/decision`);
    assert.match(await user.main.innerText(), /not ready to be heard/);
    assert.doesNotMatch(await user.main.innerText(), /Recommend/);
    await user.main.getByLabel("What was said").fill("The carer spoke.");
    await user.choose("What was decided?", "Approved");
    await user.main.getByRole("button", { name: "Add to Further actions" }).press("Enter");
    await user.main.getByLabel("What is to be done").fill("Ring the school.");
    assert.match(await refusal(user, "Save and next", /Reasons/), /Saved: the notes\. The rest is not saved yet/);
    await user.follow("Sitting");
    await user.follow(/^Agenda item, Ash/);
    assert.equal(await user.main.getByLabel("What is to be done").inputValue(), "Ring the school.");
    await user.main.getByLabel("Reasons", { exact: true }).fill("A good mtach.");
    assert.equal(await user.save("Save and stay"), "Saved for Ash Example: the decision.");

    const [task] = (await stage.call(ADMINISTRATOR, "GET", "/tasks?code=other_action")).items;
    await stage.call(ADMINISTRATOR, "POST", `/follow-ups/${task.id}/completion`, { note: "They rang back." });
    await user.follow("Correct the decision");
    assert.equal(await user.main.getByLabel("Reasons", { exact: true }).inputValue(), "A good mtach.");
    await user.main.getByLabel("Reasons", { exact: true }).fill("A good match.");
    await user.main.getByLabel("What was wrong?").fill("A typing error.");
    assert.equal(await user.save("Save the correction"), "The decision is corrected.");
    assert.deepEqual((await stage.call(ADMINISTRATOR, "GET", "/tasks?code=other_action")).items, []);
    await user.open(`${path}/minutes`);
    assert.match(await user.main.innerText(), /The carer spoke\..*A good match\..*Ring the school\./s);

    const room = user.main.getByRole("group", { name: "In the room" }).getByRole("checkbox");
    await user.follow(/^Write what was said/);
    for (const box of (await room.all()).slice(1)) await box.uncheck();
    await refusal(user, "Save and stay", /without a quorum/);
    await user.main.getByLabel(/^The list was wrong/).check();
    await user.save("Save and stay");
    assert.equal((await stage.call(ADMINISTRATOR, "GET", "/tasks?code=confirm_decision")).items.length, 1);
    await user.leave();
  });

  test("keeps the typed decision while the quorum is lost and restored, and with no decision yet", async () => {
    const { children } = await begin(stage, [["Ash"]]);
    const user = await stage.signIn(ADMINISTRATOR, `/bookings/${children[0].bookingId}/decision`);
    const room = user.main.getByRole("group", { name: "In the room" }).getByRole("checkbox");
    const reasons = user.main.getByLabel("Reasons", { exact: true });
    await user.choose("What was decided?", "Approved");
    await reasons.fill("A good match.");
    await user.choose("What was decided?", "No decision yet");
    await user.save("Save and stay");
    assert.match(await user.main.innerText(), /for the decision is not saved.*What you had typed.*A good match\./s);

    await user.choose("What was decided?", "Approved");
    for (const box of (await room.all()).slice(1)) await box.uncheck();
    await refusal(user, "Save and stay", /Saved: who is present/);
    assert(await user.main.getByRole("radio", { name: "Approved (not possible now)" }).isChecked());
    await refusal(user, "Save and stay", /This outcome is not possible now/);
    assert.equal(await reasons.inputValue(), "A good match.");
    await inspect(user.page, "a lost quorum", process.env.PICTURES && `${process.env.PICTURES}/quorum-lost`);
    for (const box of await room.all()) await box.check();
    assert.equal(await user.save("Save and stay"), "Saved for Ash Example: who is present and the decision.");
    const [{ outcome, rationale }] = (await stage.call(ADMINISTRATOR, "GET", "/decisions")).items;
    assert.deepEqual([outcome, rationale], ["approved", "A good match."]);
    await user.leave();
  });

  test("asks the administrator about a member's apologies and substitute, and gives the member the answer", async () => {
    const { path } = await prepareSitting(stage, MATCH, [["Ash"]]);
    await stage.call(ADMINISTRATOR, "POST", "/people", { reference: "kit", name: "Kit Harrow", kind: "staff" });
    const member = await stage.signIn("panel_member", path);
    const user = await stage.signIn(ADMINISTRATOR, `${path}/attendance`);
    const chairs = user.main.getByLabel(/^Chair/).locator("option");
    assert.deepEqual(await chairs.allTextContents(), ["None chosen"]);
    const first = user.main.getByRole("group", { name: "Members who are present" }).locator("label").first();
    await first.click();
    assert.deepEqual(await chairs.allTextContents(), ["None chosen", await first.innerText()]);
    await user.follow("Cancel");

    const send = async () => {
      await member.follow("Send my apologies");
      await member.choose("Substitute for this sitting", "Kit Harrow");
      await member.save("Send to the administrator");
      await user.open("/tasks");
      await user.follow(/^Agree or refuse a member's apologies.*with Kit Harrow as substitute/);
    };
    await send();
    await inspect(user.page, "a member's apologies", process.env.PICTURES && `${process.env.PICTURES}/apologies`);
    await user.follow("Refuse");
    await user.main.getByLabel("Why do you refuse?").fill("Kit is new.");
    await user.save("Refuse");
    await member.open("/asked");
    assert.match(await member.main.innerText(), /Refused: Kit is new\./);
    await member.open(path);
    await send();
    assert.match(await user.doubts("Agree"), /Kit Harrow has not worked here yet/);
    await user.press("Save anyway");
    await user.main.getByText("The apologies and the substitute are in the attendance.").waitFor();
    await member.open(path);
    assert.match(await member.main.innerText(), /Only substitutes.*Kit Harrow.*Your apologies\s+Agreed/s);
    await inspect(member.page, "agreed apologies", process.env.PICTURES && `${process.env.PICTURES}/apologies-agreed`);
    await member.follow("Take back my apologies");
    await member.save("Take them back");
    assert.doesNotMatch(await member.main.innerText(), /Kit Harrow/);
    await member.leave();
    await user.leave();
  });

  test("keeps a colleague's notes until the user has seen them", async () => {
    const { children, path } = await begin(stage, [["Ash"]]);
    const { bookingId } = children[0];
    const user = await stage.signIn(ADMINISTRATOR, `/bookings/${bookingId}/decision`);
    await user.main.getByLabel("What was said").fill("Mine.");
    const { id } = await stage.call("panel_chair", "POST", `${path}/minutes`, {});
    await stage.call("panel_chair", "PATCH", `/minutes/${id}`, {
      entries: [{ bookingId, discussion: "The chair's." }],
    });
    await refusal(user, "Save and next", /The chair's\./);
    assert.equal(await user.save("Save and next"), "Saved for Ash Example: the notes.");
    assert.equal((await stage.call(ADMINISTRATOR, "GET", `/minutes/${id}`)).entries[0].discussion, "Mine.");
    await user.leave();
  });

  test("does not fill in a chair who stands down, and says so at the child's next sitting", async () => {
    const { children, heldOn, members } = await begin(stage, [["Ash"]]);
    const [{ bookingId, caseId }] = children;
    const { chairName } = await stage.call(ADMINISTRATOR, "GET", `/bookings/${bookingId}/hearing`);
    const user = await stage.signIn(ADMINISTRATOR, `/bookings/${bookingId}/decision`);
    await user.choose("What was decided?", "Deferred");
    assert.equal(await user.main.getByLabel(/^Who decided/).inputValue(), chairName);
    await user.main.getByRole("button", { name: "Add to Interests" }).press("Enter");
    const who = user.main.getByLabel("Who declares it");
    await who.selectOption({ label: await who.getByRole("option", { name: chairName }).first().innerText() });
    await user.main.getByLabel("Interest", { exact: true }).fill("Knows the carers.");
    await user.main.getByLabel("Stands down for this item").check();
    await refusal(user, "Save and stay", /Saved: who is present/);
    assert.notEqual(await user.main.getByLabel(/^Who decided/).inputValue(), chairName);

    const later = (await stage.call(ADMINISTRATOR, "GET", `/sittings?heldFrom=${heldOn}&status=scheduled`)).items.at(
      -1,
    );
    await stage.call("social_worker", "POST", "/bookings", {
      caseId,
      sittingId: later.id,
      requestType: "exception_report",
    });
    await user.open(`/sittings/${later.id}/attendance`);
    assert(members.some(({ name }) => name === chairName));
    assert((await user.main.innerText()).includes(`${chairName} stood down for Ash Example at another sitting.`));
    await user.leave();
  });

  test("books several children, orders them, and names a paper that is not in the pack", async () => {
    const { path, children } = await prepareSitting(stage, MATCH, [["Wren", "Lark"]]);
    for (const name of ["Ash", "Birch"]) await addChild(stage, name);
    const user = await stage.signIn(ADMINISTRATOR, path);
    await user.follow("Book several children");
    await user.choose("What is the panel asked to consider?", "Permanent fostering match");
    assert.equal(await user.main.getByRole("checkbox").count(), 2, "a booked child is offered");
    for (const name of ["Ash", "Birch"]) await user.main.getByRole("checkbox", { name }).check();
    assert.equal(await user.save("Book them"), "Booked: 2 children.");
    await user.save("Save the carers");

    await user.follow("Set the order and the times");
    await user.press("Move down Wren Example and Lark Example");
    await user.main.getByLabel("Start").first().fill("13:30");
    await user.main.getByLabel("End").first().fill("14:00");
    await user.main.getByLabel("Start").nth(1).fill("13:40");
    await user.main.getByLabel("Start").nth(2).fill("15:00");
    await user.main.getByText("Permanent fostering match").first().waitFor();
    assert.match(await refusal(user, "Save the order and times", /overlaps/), /overlaps another item/);
    await user.main.getByLabel("Minutes for each item").fill("20");
    await user.press("Fill in the times");
    await user.save("Save the order and times");
    const { entries } = await stage.call(ADMINISTRATOR, "GET", `${path}/agenda`);
    assert.deepEqual(
      entries.map((/** @type {any} */ it) => `${it.slotStartTime} ${it.givenName}`),
      ["13:30 Ash", "13:50 Wren", "13:50 Lark", "14:10 Birch"],
    );

    const row = user.main.getByRole("row", { name: children[0].name }).first();
    const links = row.getByRole("link", { name: /^Send a PDF file/ });
    const lacking = await links.count();
    const { content: buffer } = await user.download("Agenda (PDF)");
    const file = user.page.getByLabel("File", { exact: true });
    await user.follow(links);
    await file.setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("A paper.") });
    await user.main.getByText(/not a PDF file, so the members will not find it/).waitFor();
    await user.save("Replace the file");
    assert.match(await user.main.innerText(), /Not in the pack.*\(not a PDF file\)/s);
    await user.follow(/^Send a PDF file/);
    await file.setInputFiles({ name: "a.pdf", mimeType: "application/pdf", buffer: buffer.subarray(0, 300) });
    await refusal(user, "Replace the file", /The PDF file is damaged/);
    await file.setInputFiles({ name: "a.pdf", mimeType: "application/pdf", buffer });
    await user.save("Replace the file");
    await user.open(path);
    assert.equal(await links.count(), lacking - 1);
    await user.leave();
  });

  test("asks before it saves a second booking, a sitting in the past or a new team", async () => {
    const { children } = await prepareSitting(stage, MATCH, [["Wren"]]);
    const child = `/children/${children[0].caseId}`;
    const twice = /The child is already booked for this request on 24 March 2026/;
    const bookings = async () => (await stage.call(ADMINISTRATOR, "GET", "/bookings")).items.length;
    const [later] = (await stage.call(ADMINISTRATOR, "GET", "/sittings?heldFrom=2026-04-14")).items;
    const user = await stage.signIn(ADMINISTRATOR, `${child}/book`);
    await user.choose("What is the panel asked to consider?", "Permanent fostering match");
    await user.choose("Which carers", "The present carers");
    assert.match(await user.doubts("Book"), twice);
    await inspect(user.page, "a question before saving");
    await user.open(`/sittings/${later.id}/book`);
    await user.choose("What is the panel asked to consider?", "Permanent fostering match");
    await user.main.getByRole("checkbox", { name: "Wren" }).check();
    assert.match(await user.doubts("Book them"), new RegExp(`Wren Example .* ${twice.source}`));
    assert.equal(await bookings(), 1);
    await user.press("Save anyway");
    await user.main.getByText("Booked: 1 child.").waitFor();
    assert.equal(await bookings(), 2);

    for (const [path, button] of [
      ["/sittings/new", "Schedule"],
      [`/sittings/${later.id}/change`, "Save the sitting"],
    ]) {
      await user.open(path);
      await user.main.getByLabel("Date", { exact: true }).fill("2025-12-17");
      assert.match(await user.doubts(button), /17 December 2025 is in the past/);
    }

    await user.open(`${child}/details`);
    await user.main.getByLabel("Team").fill("Nroth");
    assert.match(await user.doubts("Save the details"), /no other child is in this team.*The teams are: .*north/);
    await user.main.getByLabel("Team").fill("north");
    assert.equal(await user.save("Save the details"), "The details are saved.");
    await user.leave();
  });

  test("moves the children of a cancelled sitting, names the one who is refused, and reinstates it", async () => {
    const { path, children } = await prepareSitting(stage, MATCH, [["Wren", "Lark"], ["Ash"], ["Birch"]]);
    const [full, later] = (await stage.call(ADMINISTRATOR, "GET", "/sittings?heldFrom=2026-04-14")).items;
    /** @type {(address: string) => Promise<string[]>} */
    const agenda = async (address) =>
      (await stage.call(ADMINISTRATOR, "GET", `${address}/agenda`)).entries.map(
        (/** @type {any} */ it) => `${it.number} ${it.givenName}`,
      );
    await stage.call(ADMINISTRATOR, "PATCH", `/sittings/${full.id}`, { capacity: 1 });
    await stage.call(ADMINISTRATOR, "PATCH", path, { status: "cancelled", reason: "Snow." });
    await stage.call(ADMINISTRATOR, "POST", "/bookings", {
      caseId: children[3].caseId,
      sittingId: later.id,
      requestType: MATCH,
    });
    const user = await stage.signIn(ADMINISTRATOR, path);
    const waiting = user.main.locator("section", { hasText: "Children who wait" }).locator("td:first-child");
    assert.deepEqual(await waiting.allInnerTexts(), ["Wren Example", "Lark Example", "Ash Example"]);
    assert.doesNotMatch(await user.main.innerText(), /No child is booked/);

    await user.follow("Move them to another sitting");
    await user.choose("Sitting", "14 April 2026");
    await user.main.getByLabel("Reason").fill("It snowed.");
    assert.match(await refusal(user, "Move them", /Moved/), /Moved: 2 bookings.\s+Ash Example .* is not moved. \w/);
    assert.equal(await user.main.getByRole("checkbox").count(), 1, "a child who was moved is still offered");
    assert.deepEqual((await agenda(`/sittings/${full.id}`)).toSorted(), ["1 Lark", "1 Wren"]);

    await user.follow("Cancel");
    await user.follow("Reinstate the sitting");
    await user.main.getByLabel("Why does it take place").fill("The snow has gone.");
    assert.equal(await user.save("Reinstate the sitting"), "The sitting is reinstated.");
    assert.deepEqual(await agenda(path), ["1 Ash"]);
    await user.leave();
  });
});

for (const [council, request] of [
  ["dudley", MATCH],
  ["east-riding", "special_guardianship_application"],
  ["anytown", "carer_approval"],
]) {
  test(`${council}: the decision maker sees the recommendation, and decides from the task`, async (context) => {
    // Anytown has a statutory panel, whose decision maker gets the task with the minutes.
    const isStatutory = council === "anytown";
    const stage = await startStage(
      isStatutory ? join(EXAMPLE, "tests/support/new-council.yaml") : council,
      "--children",
      "0",
    );
    context.after(() => stage.stop());
    if (isStatutory)
      await stage.call(ADMINISTRATOR, "POST", "/sittings", { panel: "fostering_panel", heldOn: "2026-03-30" });
    const { children, path, heldOn } = await begin(stage, [["Ash"]], request);
    const user = await stage.signIn(ADMINISTRATOR, `/bookings/${children[0].bookingId}/decision`);
    const labels = await user.main.locator('[id="field.outcome"] :is(label, option)').allTextContents();
    await user.choose(
      "What was decided?",
      labels.find((label) => label.startsWith("Recommend")) ?? `none of ${labels}`,
    );
    await user.main.getByLabel("What was said").fill("The carers spoke.");
    await user.main.getByLabel("Reasons", { exact: true }).fill("The child is at home there.");
    await user.fillIn(heldOn);
    await user.save("Save and next");
    await user.follow("Minutes");
    assert.match(
      await user.main.innerText(),
      /Recommendation: .*The child is at home there\..*Decision\s+Not made yet/s,
    );
    const worker = await stage.signIn("social_worker");
    /** @type {(expected: RegExp) => Promise<void>} */
    const checkStatus = async (expected) => {
      for (const end of ["", "/decision"]) {
        await worker.open(`/bookings/${children[0].bookingId}${end}`);
        assert.match(await worker.main.innerText(), expected);
      }
    };
    await checkStatus(/Status\s+Waiting for the decision/);
    await worker.open(`/children/${children[0].caseId}/history`);
    assert.match(await worker.main.innerText(), /Recommendation: /);

    if (isStatutory) {
      const minutes = `/minutes/${(await stage.call(ADMINISTRATOR, "GET", `${path}/minutes`)).items[0].id}`;
      await stage.call("panel_chair", "POST", `${minutes}/approval`, {});
      await stage.call(ADMINISTRATOR, "POST", `${minutes}/distribution`, {
        sentTo: ["fostering_agency_decision_maker"],
      });
    }
    const later = new Date(Date.parse(heldOn) + 2 * 86_400_000).toISOString().slice(0, 10);
    await stage.moveClock(later);
    const head = await stage.signIn("head_of_service");
    const [task] = (await stage.call("head_of_service", "GET", "/tasks?mine=true&code=obtain_decision")).items;
    await head.open(`/follow-ups/${task.id}`);
    await head.follow("Record the decision");
    assert.match(await head.main.innerText(), /The panel's recommendation.*The child is at home there\./s);
    const own = await head.main.locator('[id="field.outcome"] :is(label, option:not([value="-1"]))').allTextContents();
    await head.choose("What was decided?", own[0]);
    await head.main.getByLabel("Reasons", { exact: true }).fill("I agree with the panel.");
    await head.fillIn(later);
    await inspect(
      head.page,
      "a decision on a recommendation",
      process.env.PICTURES && `${process.env.PICTURES}/decider-${council}`,
    );
    await head.save("Save and stay");
    assert.match(
      await head.main.innerText(),
      /The panel's recommendation.*at home there\..*Decision\s.*I agree with the panel\./s,
    );
    await checkStatus(/Status\s+Decided/);
    await worker.leave();
    await user.open(`${path}/minutes`);
    // Approved minutes do not change, and only name the later decision.
    assert.match(
      await user.main.innerText(),
      isStatutory
        ? /at home there\..*After these minutes were approved\s+Decision: /s
        : /Recommendation: .*at home there\..*Decision: .*I agree with the panel\./s,
    );
    await head.leave();
    await user.leave();
  });
}
