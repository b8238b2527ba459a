// Opens every screen of the example, with work and without children, inspects it, and saves its form.
// If the variable PICTURES names a folder, it gets two pictures of each screen.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { inspect } from "./support/inspect.js";
import { startStage } from "./support/stage.js";
import { EXAMPLE } from "./support/tools.js";

/** @typedef {Awaited<ReturnType<typeof startStage>>} Stage */
/** @typedef {import("./support/user.js").User} User */

const folder = process.env.PICTURES;
const ADMINISTRATOR = "panel_administrator";
const TODAY = "2026-03-02";
const UUID = /[0-9a-f-]{36}/;
if (folder) mkdirSync(folder, { recursive: true });

/** The routes of paths.ts that have been inspected. @type {Set<string>} */
const seen = new Set();

/**
 * Opens a screen, gives the first answer to its first question, and inspects it.
 * @param {User} user
 * @param {string} path
 * @param {string} [variant] Tells its pictures from others of the same screen.
 */
async function visit(user, path, variant = "") {
  const route = path.slice(1).replace(UUID, ":id").replace(UUID, ":part");
  await user.open(path);
  const question = user.main.locator("select:not(form *), [type=radio]:not(form *)").first();
  if ((await question.count()) > 0 && (await user.main.locator("form").count()) === 0) {
    await ((await question.getAttribute("type")) ? question.check() : question.selectOption({ index: 1 }));
    await user.settled();
  }
  assert.deepEqual(await user.main.locator("p[role=alert]").allInnerTexts(), [], `${route} cannot be shown`);
  await inspect(user.page, route, folder && join(folder, route.replace(":id", "one").replace(/\W+/g, "-") + variant));
  seen.add(route);
}

/** @type {(user: User, start: string, ends: string[]) => Promise<void>} */
async function visitAll(user, start, ends) {
  for (const end of ends) await visit(user, start + end);
}

/** Answers the required questions of the screen's form, and saves it. @type {(user: User, message: RegExp) => Promise<void>} */
async function save(user, message) {
  assert.equal(await user.main.locator("form").count(), 1, `there is no form: ${await user.main.innerText()}`);
  await user.fillIn(TODAY);
  assert.match(await user.save(await user.main.locator("form .govuk-button").innerText()), message);
}

/** @type {(user: User, start: string, messages: Record<string, RegExp>) => Promise<void>} */
async function saveAll(user, start, messages) {
  for (const [end, message] of Object.entries(messages)) {
    await visit(user, start + end);
    await save(user, message);
  }
}

/** Corrects the date of a review, removes its note, and then withdraws it. @type {(user: User, call: Stage["call"], caseId: string) => Promise<void>} */
async function correctReview(user, call, caseId) {
  const { id } = await call(ADMINISTRATOR, "POST", `/cases/${caseId}/care-events`, {
    kind: "review",
    startedOn: "2026-02-11",
    details: { note: "Wrong." },
  });
  const stored = () => call(ADMINISTRATOR, "GET", `/cases/${caseId}/care-events/${id}`);
  await visit(user, `/children/${caseId}/event/${id}`);
  await user.main.getByLabel("Date of the review").fill("2026-02-12");
  await user.main.getByLabel("Note").fill("");
  await user.save("Save the correction");
  const corrected = await stored();
  assert.deepEqual([corrected.startedOn, corrected.details.note ?? null], ["2026-02-12", null]);
  await user.follow(user.main.getByRole("row", { name: /^12 February 2026/ }).getByRole("link"));
  await user.main.getByLabel("Withdraw it from").fill(TODAY);
  await user.save("Save the correction");
  assert.equal((await stored()).withdrawnOn, TODAY);
}

/** @param {Stage} stage */
async function visitChildren({ call, signIn }) {
  const rows = (await call("social_worker", "GET", "/overdue-children")).items;
  const { caseId } = rows[0];
  const child = `/children/${caseId}`;
  const worker = await signIn("social_worker");
  await visit(worker, "/tasks", "-social-worker");
  await saveAll(worker, child, { "/report": /report is saved/ });
  const report = new URL(worker.page.url()).pathname.replace("/bradford", "");
  await worker.leave();

  const user = await signIn(ADMINISTRATOR);
  await visitAll(user, "", [
    "/tasks",
    "/asked",
    "/all-tasks",
    "/weekly-list",
    "/overview",
    "/changes",
    "/trend",
    "/reports",
    "/reports/reasons",
    "/nowhere",
  ]);
  await visitAll(user, "", ["/trackers", "/trackers/permanence_tracker-residential"]);
  seen.add("trackers/:id");
  await saveAll(user, "", { "/cover": /cover is arranged/ });
  await visitAll(user, report, ["/correct", "/withdraw", "/send-back", ""]);
  await user.main.getByLabel("Who signed").fill("Toni Brook");
  await save(user, /report is signed/);
  await visit(user, `${child}/book`);
  await user.choose("Which carers", "The present carers");
  await save(user, /booked/);
  await saveAll(user, child, {
    "/details": /saved/,
    "/event": /recorded/,
    "/task": /action is saved/,
    "/form": /saved/,
    "/tracker": /on the tracker/,
  });
  await saveAll(user, child, { "/tracker": /updated/ });
  await visit(user, "/weekly-list?list=missing_data");
  await user.follow(/^Enter: /);
  const fact = new URL(user.page.url()).pathname.replace("/bradford", "");
  await saveAll(user, fact, { "": /fact is saved/ });
  await visit(user, fact.replace("/fact", ""), "-with-fact");
  await user.unfold("Facts that staff have entered");
  await user.follow(/^Change: /);
  assert.equal(
    await user.main.locator("input[type=date]").first().inputValue(),
    TODAY,
    "the saved fact cannot be changed",
  );
  await visitAll(user, child, ["", "/history", "/move", "/fact/withdraw"]);
  await visit(user, `/children/${rows[1].caseId}/accept`);
  await user.main.getByRole("checkbox").first().check();
  await user.main.getByLabel("Accept the delay until").fill("2026-06-01");
  await save(user, /delay is accepted/);
  await visit(user, `/children/${rows[1].caseId}/challenge`);
  await correctReview(user, call, caseId);
  const [submission] = (await call(ADMINISTRATOR, "GET", `/cases/${caseId}/form-submissions`)).items;
  await visit(user, `/form-submissions/${submission.id}`);
  await saveAll(user, `/form-submissions/${submission.id}`, { "/change": /form is saved/ });
  const forms = (await call(ADMINISTRATOR, "GET", `/cases/${caseId}/form-submissions`)).items;
  assert.equal(forms.length, 1, "the saved form was not changed in place");
  await visit(user, "/children");
  await user.press("Search");
  await user.main.getByRole("table").waitFor();
  await inspect(user.page, "the results of a search", folder && join(folder, "children-found"));
  await user.leave();
}

/** @param {Stage} stage */
async function visitPanel({ call, signIn, moveClock }) {
  /** @type {(path: string) => Promise<any>} */
  const first = async (path) => (await call(ADMINISTRATOR, "GET", path)).items[0];
  const held = `/sittings/${(await first("/sittings?status=held")).id}`;
  const decided = await first("/bookings?status=decided");
  const listed = await first("/bookings?status=listed");
  const user = await signIn(ADMINISTRATOR);
  await visitAll(user, "", [
    "/sittings",
    "/members",
    held,
    `${held}/minutes`,
    `/bookings/${listed.id}`,
    "/members/new",
  ]);
  await user.main.getByLabel("Member of staff").selectOption({ index: 1 });
  await user.fillIn(TODAY);
  assert.match(await user.doubts("Appoint"), /Without a panel role they cannot read the papers/);
  await user.press("Save anyway");
  await user.main.getByText("The member is appointed.").waitFor();
  const member = await signIn("panel_member");
  await saveAll(member, `/sittings/${listed.sittingId}`, { "/apologies": /sent/, "/apologies/withdraw": /taken back/ });
  await member.leave();
  await saveAll(user, "", { "/sittings/new": /1 sitting/, [`/members/${(await first("/members")).id}`]: /changed/ });
  await saveAll(user, `/bookings/${listed.id}`, { "/legal-advice": /recorded/, "/carers": /carers are saved/ });
  await visit(user, `/bookings/${listed.id}/papers`);
  await visit(user, `/bookings/${listed.id}/paper`);
  await user.main.getByLabel("Where the paper is kept").fill("Case system, document 12");
  await save(user, /recorded/);
  await visit(
    user,
    `/bookings/${listed.id}/paper/${(await call(ADMINISTRATOR, "GET", `/bookings/${listed.id}`)).papers[0].id}`,
  );
  await saveAll(user, `/sittings/${listed.sittingId}`, { "/change": /changed/, "/carers": /carers are saved/ });
  await visit(user, `/sittings/${listed.sittingId}/attendance`);
  await visit(user, `${held}/attendance`, "-recorded");
  await visit(user, `/sittings/${listed.sittingId}/times`);
  await user.press("Fill in the times");
  await save(user, /new order/);
  await visit(user, `/sittings/${listed.sittingId}/book`);
  await call(ADMINISTRATOR, "PATCH", `/sittings/${listed.sittingId}`, { status: "cancelled", reason: "Snow." });
  await visit(user, `/sittings/${listed.sittingId}`, "-cancelled");
  await visit(user, `/sittings/${listed.sittingId}/move`);
  await saveAll(user, `/sittings/${listed.sittingId}`, { "/reinstate": /reinstated/ });
  await visit(user, `/bookings/${decided.id}`, "-decided");
  const letter = `/follow-ups/${(await first("/tasks?kind=letter")).id}`;
  await visit(user, letter, "-unwritten");
  assert.equal(
    await user.main.getByRole("button").count(),
    0,
    "a letter without an addressee can be downloaded or sent",
  );
  await saveAll(user, letter, { "/letter": /saved/, "/change": /changed/, "": /sent/, "/reopen": /open again/ });
  const dropped = `/follow-ups/${(await first("/tasks?code=visit_child")).id}`;
  await saveAll(user, dropped, { "/cancel": /dropped/ });
  await visit(user, dropped, "-dropped");
  assert.match(await user.main.innerText(), /Why it was dropped/);
  await visit(user, "/set-aside");
  assert.equal(await user.main.getByRole("row").count(), 2, "the table lacks the dropped task's clause");
  await user.follow(/^Visit the child and explain the decision: 1/);
  await inspect(user.page, "the dropped tasks", folder && join(folder, "all-tasks-dropped"));
  assert.equal(await user.main.locator("[data-row]").count(), 1, "the count does not lead to its task");
  await saveAll(user, dropped, { "/reopen": /open again/ });
  await user.open(`${held}/minutes`);
  await user.follow("Send the draft to the chair");
  await save(user, /with the chair/);
  await visit(user, `/bookings/${decided.id}/decision`, "-decided");
  await user.main.getByLabel("What was said").fill("The carer spoke.");
  assert.match(await user.save("Save and next"), /the notes/);
  const chair = await signIn("panel_chair");
  await saveAll(chair, `${held}/minutes`, { "/return": /back with the administrator/ });
  await visit(user, `${held}/minutes`, "-sent-back");
  await saveAll(user, `${held}/minutes`, {
    "/text": /saved/,
    "/approve": /approved/,
    "/send": /sent/,
    "/correct": /new draft/,
  });

  await visit(user, `${held}/filing`);
  await saveAll(chair, `/bookings/${decided.id}`, { "/correction": /corrected/ });
  const { decisionId } = (await call(ADMINISTRATOR, "GET", `/bookings/${decided.id}`)).booking;
  await saveAll(chair, `/decisions/${decisionId}`, { "/withdraw": /withdrawn/ });
  await moveClock(listed.heldOn);
  const removed = `/bookings/${(await first("/bookings?status=removed_from_list")).id}`;
  await visitAll(user, removed, ["/ask-chair", "/ask-administrator"]);
  await visit(chair, `${removed}/put-back`);
  assert.doesNotMatch(await chair.main.locator("form").innerText(), /Social worker/);
  await chair.press("Put it back");
  await chair.main.getByRole("link", { name: /Choose the post of the person who agreed/ }).waitFor();
  await chair.choose("In which post was it agreed?", "Head of service specialist services");
  await chair.fillIn(TODAY);
  await chair.press("Put it back");
  await chair.main.getByText(/^The booking is back on the agenda/).waitFor();
  await visit(chair, `/bookings/${listed.id}/decision`);
  await saveAll(chair, removed, { "/take-off": /off the agenda/ });
  await visit(chair, `${removed}/move`);
  await chair.choose("Sitting", "29 April 2026");
  await save(chair, /moved/);
  await chair.leave();
  await user.leave();
}

/** A head of service restricts a case, answers the tasks that follow, and corrects a wrong grant. @param {Stage} stage */
async function visitAccess({ call, signIn }) {
  const [{ caseId, reference }] = (await call("social_worker", "GET", "/overdue-children")).items;
  const access = `/access/${caseId}`;
  /** @type {(role: string) => Promise<boolean>} */
  const sees = async (role) =>
    (await call(role, "GET", "/cases?limit=200")).items.some((/** @type {{ id: string }} */ it) => it.id === caseId);
  const head = await signIn("head_of_service");
  /** @type {(way: string, userId: string) => Promise<void>} */
  const name = async (way, userId) => {
    await visit(head, `${access}/person`);
    await head.choose("What do you want to do?", way);
    const [person] = (await call("head_of_service", "GET", `/people?reference=${userId}`)).items;
    const menu = head.main.getByRole("combobox", { name: "Member of staff" });
    await menu.selectOption({ label: await menu.getByRole("option", { name: person.name }).innerText() });
  };
  const GRANT = "Give access to someone whose role covers the child";

  await visit(head, "/access", "-empty");
  await head.open(`/children/${caseId}`);
  await head.follow("Who can see this child");
  await visit(head, access, "-open");
  await saveAll(head, access, { "/restriction": /is restricted/ });
  assert.match(await head.main.innerText(), /To open it, give yourself access/);
  assert.deepEqual(await Promise.all(["social_worker", "team_manager", ADMINISTRATOR].map(sees)), [true, false, false]);

  const [oversee] = (await call("head_of_service", "GET", "/tasks?mine=true&code=oversee_restricted_child")).items;
  await head.follow("My work");
  await head.follow(oversee.title);
  assert(head.page.url().endsWith(access), "the task does not lead to the child's access");
  await name(GRANT, "legal_adviser");
  await save(head, /access is given/);
  await head.follow(/^End it now: /);
  await saveAll(head, new URL(head.page.url()).pathname.replace("/derby", ""), { "": /access has ended/ });
  assert.equal(await sees("legal_adviser"), false);
  await name(GRANT, "team_manager");
  await save(head, /access is given/);
  assert.equal(await sees("team_manager"), true);
  await head.follow("My work");
  assert(!(await head.main.innerText()).includes(oversee.title), "the task stays");

  const user = await signIn(ADMINISTRATOR, "/weekly-list");
  assert.match(await user.main.innerText(), /only the children that you have access to/);
  await visit(user, "/emergency-access");
  await user.main.getByLabel("The child's reference").fill("mistyped");
  await user.main.getByLabel("What is the emergency?").fill("The court sits today.");
  await user.press("Open the case");
  await user.page
    .locator(".govuk-error-summary")
    .getByText(/No case that you may open/)
    .waitFor();
  await user.main.getByLabel("The child's reference").fill(reference);
  await save(user, /for 24 hours/);
  assert(user.page.url().endsWith(caseId));
  await user.leave();

  const [check] = (await call("head_of_service", "GET", "/tasks?mine=true&code=check_case_access")).items;
  await head.open(`/follow-ups/${check.id}`);
  await head.follow(reference);
  assert.match(await head.main.innerText(), /Emergency access\s+The court sits today/);
  await visit(head, `${access}/person`);
  await head.choose("What do you want to do?", "Add someone who is not in the list of staff");
  await head.main.getByLabel("Name").fill("Quill Invented");
  await head.main.getByLabel("User id").fill("aunt");
  assert.match(await head.save("Add the person"), /The person is added/);
  await head.choose("What do you want to do?", "Hide the case from someone");
  await head.main.getByRole("option", { name: "Quill Invented" }).waitFor({ state: "attached" });
  await name("Hide the case from someone", ADMINISTRATOR);
  await save(head, /is excluded/);
  await name("Lend the case to someone else, for reading", "panel_member");
  await save(head, /access is given/);
  assert.equal(await sees("panel_member"), true);
  await visitAll(head, "", [access, "/access/restricted", "/access"]);
  await head.follow(reference);
  await saveAll(head, access, { "/restriction": /is lifted/ });
  const officer = await signIn("data_protection_officer");
  await visitAll(officer, `/children/${caseId}`, ["/copy", "/readers"]);
  await officer.leave();
  assert.deepEqual(await Promise.all(["head_of_service", ADMINISTRATOR].map(sees)), [true, false]);
  await head.follow(head.main.getByRole("row", { name: "Exclusion" }).getByRole("link"));
  await save(head, /exclusion has ended/);
  assert.equal(await sees(ADMINISTRATOR), true);
  await name("Hide the case from someone", "head_of_service");
  await save(head, /hidden from you/);
  assert.equal(await head.page.locator("h1").innerText(), "Access to cases");
  await head.leave();
}

test("each screen is accessible, fits a phone and shows no codes", async (context) => {
  await context.test("for children", async (context) => {
    const stage = await startStage("bradford");
    context.after(() => stage.stop());
    await visitChildren(stage);
  });

  await context.test("for a panel with work in progress", async (context) => {
    const stage = await startStage("derby", "--with-work");
    context.after(() => stage.stop());
    await visitPanel(stage);
  });

  await context.test("for a restricted case", async (context) => {
    const stage = await startStage("derby");
    context.after(() => stage.stop());
    await visitAccess(stage);
  });

  await context.test("with a new council", async (context) => {
    const { call, signIn, stop } = await startStage(join(EXAMPLE, "tests/support/new-council.yaml"), "--children", "0");
    context.after(stop);
    const user = await signIn(ADMINISTRATOR);
    for (const path of ["/tasks", "/overview", "/weekly-list", "/sittings", "/members"])
      await visit(user, path, "-empty");
    const child = await call(ADMINISTRATOR, "POST", "/cases", {
      reference: "CH-1",
      givenName: "Wren",
      familyName: "Example",
      dateOfBirth: "2016-05-04",
    });
    await visit(user, `/children/${child.id}`, "-empty");
    const events = [
      { kind: "episode", startedOn: "2026-01-05", details: { start: "S", legalStatus: "C2", placement: "U6" } },
      { kind: "review", startedOn: "2026-01-20" },
      { kind: "review", startedOn: "2026-01-23" },
    ];
    for (const event of events) await call(ADMINISTRATOR, "POST", `/cases/${child.id}/care-events`, event);
    await visit(user, "/weekly-list?list=questions");
    await user.follow("Confirm the records");
    await visit(user, `/children/${child.id}/confirm`);
    await save(user, /confirmed/);
    assert.match(await user.main.innerText(), /Questions \(0\)/);

    const { id: sittingId } = await call(ADMINISTRATOR, "POST", "/sittings", {
      panel: "fostering_panel",
      heldOn: TODAY,
    });
    const booking = await call(ADMINISTRATOR, "POST", "/bookings", {
      caseId: child.id,
      sittingId,
      requestType: "carer_approval",
    });
    const members = (await call(ADMINISTRATOR, "GET", "/members?panel=fostering_panel")).items;
    await call(ADMINISTRATOR, "PUT", `/sittings/${sittingId}/attendance`, {
      present: [],
      membersPresent: members.map((/** @type {{ id: string }} */ it) => it.id),
    });
    await visit(user, `/bookings/${booking.id}/decision`, "-to-recommend");
    await user.choose("What was decided?", "Recommend: Approved");
    await user.fillIn(TODAY);
    assert.match(await user.save("Save and next"), /the recommendation/);
    await visit(user, `/children/${child.id}/decision`);
    await user.choose("What was the request?", "Permanence plan tracking");
    await user.choose("What was decided?", "Agreed");
    await save(user, /decision is recorded/);
    await user.follow("Correct or withdraw");
    await saveAll(user, new URL(user.page.url()).pathname.replace(/^\/[^/]+/, ""), { "": /decision is corrected/ });
    await saveAll(user, `/children/${child.id}`, { "/status": /closed/ });
    await saveAll(user, `/children/${child.id}`, { "/status": /open again/ });
    await user.leave();
  });

  const routes = Array.from(
    readFileSync(join(EXAMPLE, "src/paths.ts"), "utf8").matchAll(/\("\/([^"]+)"\)/g),
    ([, route]) => route,
  );
  assert(routes.length > 30, "the routes were not read");
  assert.deepEqual(
    routes.filter((route) => !seen.has(route)),
    [],
    "these screens were not inspected",
  );
});
