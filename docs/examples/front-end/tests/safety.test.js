// The example loses nothing that was typed, and leaves nothing of a child in the browser.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, beforeEach, describe, test } from "node:test";
import { inspect } from "./support/inspect.js";
import { BUILD, STATEMENT } from "./support/site.js";
import { startStage } from "./support/stage.js";
import { logIn } from "./support/user.js";

/** @typedef {import("./support/user.js").User} User */

const ADMINISTRATOR = "panel_administrator";
const TYPED = 'Visit the aunt. <img src="/planted.png"> **soon**';
const LOCKED = { name: "Sign in again to continue" };
const stage = await startStage("derby", "--with-work");

/** @type {(path: string) => Promise<any[]>} */
const list = async (path) => (await stage.call(ADMINISTRATOR, "GET", path)).items;
const [child] = await list("/overdue-children?socialWorker=social_worker");
const addedTasks = async () => (await list(`/tasks?caseId=${child.caseId}&code=other_action`)).map((it) => it.title);

/** @type {(user: User) => import("playwright-core").Locator} */
const description = (user) => user.page.getByLabel("What is to be done?");

/** @type {(user: User) => Promise<string>} */
const problem = (user) => user.page.locator(".govuk-error-summary").innerText();

/** A social worker who has typed a new task, and not saved it. @returns {Promise<User>} */
async function typing() {
  const user = await stage.signIn("social_worker", `/children/${child.caseId}/task`);
  await description(user).fill(TYPED);
  return user;
}

/** @type {(user: User) => Promise<void>} */
async function assertSavedOnce(user) {
  await user.main.getByText("The action is saved.").waitFor();
  assert.deepEqual(await addedTasks(), [TYPED]);
  await user.leave();
}

describe("the example front end", () => {
  beforeEach(() => stage.reset());
  after(() => stage.stop());

  test("shows a refusal at its field, and keeps the other answers", async () => {
    const user = await typing();
    await description(user).fill("");
    await user.page.getByLabel("By when?").fill("2026-04-10");
    await user.press("Save the action");
    await user.page
      .locator(".govuk-error-summary:focus")
      .getByRole("link", { name: /^What is to be done/ })
      .press("Enter");
    await description(user).and(user.page.locator(":focus[aria-invalid=true]")).waitFor();
    assert.match(
      await user.page.locator(`[id="${await description(user).getAttribute("aria-describedby")}"]`).innerText(),
      /required/,
    );
    assert.equal(await user.page.getByLabel("By when?").inputValue(), "2026-04-10");
    await inspect(user.page, "a refused form");
    await description(user).fill(TYPED);
    await user.press("Save the action");
    await assertSavedOnce(user);
  });

  test("does not drop a date that is half typed", async () => {
    const user = await typing();
    await user.page.getByLabel("By when?").pressSequentially("10");
    await user.press("Save the action");
    assert.match(await problem(user), /By when.*Complete this answer/);
    assert.deepEqual(await addedTasks(), []);
  });

  test("shows a colleague's version after a 412, and keeps the user's", async () => {
    const [sitting] = await list("/sittings?status=held");
    const [minutes] = await list(`/sittings/${sitting.id}/minutes`);
    const user = await stage.signIn(ADMINISTRATOR, `/sittings/${sitting.id}/minutes`);
    await user.follow("Write the opening and closing");
    await user.page.getByLabel("Opening (optional)").fill(TYPED);
    await stage.call("panel_chair", "PATCH", `/minutes/${minutes.id}`, { opening: "The chair welcomed everyone." });
    // The draft remembers its version, although the screen reads the new one.
    await user.follow("Minutes");
    await user.follow("Write the opening and closing");
    await user.press("Save the minutes");
    assert.match(await problem(user), /Someone has changed this record/);
    assert.match(await user.main.innerText(), /The record now says\s+Opening\s+The chair welcomed everyone/);
    await user.save("Save the minutes");
    assert.equal((await stage.call(ADMINISTRATOR, "GET", `/minutes/${minutes.id}`)).opening, TYPED);
    await user.leave();
  });

  test("shows what was typed if a colleague has taken the step", async () => {
    const [task] = await list("/tasks?code=visit_child");
    const user = await stage.signIn(ADMINISTRATOR, `/follow-ups/${task.id}`);
    await user.page.getByLabel("Note").fill(TYPED);
    await stage.call("head_of_service", "POST", `/follow-ups/${task.id}/completion`, {});
    await user.press("Mark as done");
    await user.main.getByRole("heading", { name: "What you had typed" }).waitFor();
    assert((await user.main.innerText()).includes(TYPED));
    await user.leave();
  });

  test("saves once although the connection is lost, and then the response", async () => {
    const user = await typing();
    await user.page.context().setOffline(true);
    await user.press("Save the action");
    assert.match(await problem(user), /cannot be reached/);
    await user.page.context().setOffline(false);
    await user.page.route("**/actions", (route) => route.fetch().then(() => route.abort()), { times: 1 });
    await Promise.all([user.page.waitForEvent("requestfailed"), user.press("Save the action")]);
    assert.deepEqual(await addedTasks(), [TYPED]);
    await user.press("Save the action");
    await assertSavedOnce(user);
  });

  test("makes one record of a double click", async () => {
    const user = await typing();
    await user.page.getByRole("button", { name: "Save the action" }).dblclick();
    await assertSavedOnce(user);
    assert.equal(user.addresses.filter((it) => it.endsWith("/actions")).length, 1);
  });

  test("renews a token that the server refuses, without leaving the page", async () => {
    const user = await typing();
    await user.page.route(
      "**/actions",
      (route) => route.continue({ headers: { ...route.request().headers(), authorization: "Bearer expired" } }),
      { times: 1 },
    );
    await user.press("Save the action");
    await assertSavedOnce(user);
    assert.equal(stage.provider.grants.at(-1), "refresh_token");
  });

  test("asks for a new sign-in when the refresh token has expired too, and then saves", async () => {
    const user = await typing();
    stage.provider.refreshes = false;
    await user.wait(11);
    await user.press("Save the action");
    await user.signInAgain("social_worker");
    await assertSavedOnce(user);
  });

  test("shows an upload's progress, and makes one paper although its first file is refused", async () => {
    const booking = (await list("/bookings?status=listed")).at(-1);
    const papers = async () => (await stage.call(ADMINISTRATOR, "GET", `/bookings/${booking.id}`)).papers;
    const before = (await papers()).length;
    const user = await stage.signIn(ADMINISTRATOR, `/bookings/${booking.id}`);
    await user.follow(/^Send: /);
    await user.press("Send the paper");
    assert.match(await problem(user), /Choose a file, or say where/);
    await user.page
      .getByLabel("File", { exact: true })
      .setInputFiles({ name: "a.pdf", mimeType: "application/pdf", buffer: Buffer.from([0, 1, 2]) });
    await user.press("Send the paper");
    await user.main.getByText(/The paper is not sent/).waitFor();
    assert.equal((await papers()).length, before);
    const network = await user.page.context().newCDPSession(user.page);
    await network.send("Network.enable");
    await network.send("Network.emulateNetworkConditions", {
      offline: false,
      latency: 0,
      downloadThroughput: -1,
      uploadThroughput: 1000,
    });
    await user.page
      .getByLabel("File", { exact: true })
      .setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.alloc(300_000, "a") });
    await user.press("Send the paper");
    await user.page.getByRole("progressbar", { name: "Upload" }).waitFor();
    await network.send("Network.emulateNetworkConditions", {
      offline: false,
      latency: 0,
      downloadThroughput: -1,
      uploadThroughput: -1,
    });
    await user.main.getByText("The paper and its file are saved.").waitFor();
    assert.deepEqual(
      (await papers()).slice(before).map((/** @type {any} */ it) => it.files[0].size),
      [300_000],
    );
    await user.leave();
  });

  test("sends several papers that came in time, and keeps the one whose file is refused", async () => {
    const { id } = (await list("/bookings?status=listed")).at(-1);
    const read = () => stage.call(ADMINISTRATOR, "GET", `/bookings/${id}`);
    await stage.moveClock("2026-03-19");
    assert.equal((await read()).booking.status, "removed_from_list");
    const user = await stage.signIn(ADMINISTRATOR, `/bookings/${id}`);
    await user.follow("Send several papers");
    await user.main.getByLabel("Date and time of arrival").fill("2026-03-17T16:30");
    const files = user.main.getByLabel("File", { exact: true });
    await files.nth(0).setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("A paper.") });
    await files.nth(1).setInputFiles({ name: "a.pdf", mimeType: "application/pdf", buffer: Buffer.from([0, 1, 2]) });
    for (const place of [2, 3]) await user.main.getByLabel("Where the paper is kept").nth(place).fill("Case system");
    for (const subject of await user.main
      .getByRole("group", { name: "Updated single assessment" })
      .getByRole("checkbox")
      .all())
      await subject.check();
    await user.press("Send the papers");
    assert.match(await problem(user), /Sent: 3 papers.\s+Child chronology: The paper is not sent/);
    await files.first().setInputFiles({ name: "b.txt", mimeType: "text/plain", buffer: Buffer.from("Another.") });
    await user.press("Send the papers");
    await user.main.getByText("Sent: 4 papers.").waitFor();
    assert.match(
      await user.main.innerText(),
      /Updated single assessment: .* \(not a PDF file\).*17 March 2026 at 16:30/s,
    );
    const { booking, papers } = await read();
    assert.equal(booking.status, "listed");
    assert.deepEqual(papers.map((/** @type {any} */ it) => it.files.length).toSorted(), [0, 0, 1, 1]);
    await user.leave();
  });

  test("replaces a paper's file, and withdraws a wrong paper", async () => {
    const [booking] = await list("/bookings?status=listed");
    const papers = async () => (await stage.call(ADMINISTRATOR, "GET", `/bookings/${booking.id}`)).papers;
    const before = await papers();
    const user = await stage.signIn(ADMINISTRATOR, `/bookings/${booking.id}/paper/${before[0].id}`);
    await user.main.getByRole("radio", { name: /^Replace/ }).press("Space");
    await user.page
      .getByLabel("File", { exact: true })
      .setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("Wrong.") });
    await user.save("Replace the file");
    assert.deepEqual([(await papers()).length, (await papers())[0].files.length], [before.length, 1]);
    await user.follow(/^Replace or withdraw: /);
    await user.main.getByRole("radio", { name: /^Withdraw/ }).press("Space");
    await user.page.getByLabel("Reason").fill("It is about another child.");
    await user.save("Withdraw the paper");
    assert.deepEqual(await papers(), before.slice(1));
    await user.leave();
  });

  test("names a form that was left unsaved, and leads back to it", async () => {
    const user = await typing();
    await user.follow("Sittings");
    await inspect(user.page, "the notice of an unsaved form");
    await user.follow(/^Agree an action, /);
    await user.press("Save the action");
    await user.main.getByText("The action is saved.").waitFor();
    assert.doesNotMatch(await user.main.innerText(), /Not saved yet/);
    await assertSavedOnce(user);
  });

  test("does not give a removed attendee's interest to the next one", async () => {
    const [{ id: bookingId, sittingId }] = await list("/bookings?status=listed");
    const [first, second] = (await list("/members")).map(({ id, role }) => ({
      memberId: id,
      role,
      capacity: "member",
    }));
    const interests = [{ bookingId, interest: "Knows the carer.", standsDown: true }];
    await stage.call(ADMINISTRATOR, "PUT", `/sittings/${sittingId}/attendance`, {
      present: [{ ...first, interests }, second],
    });
    const user = await stage.signIn(ADMINISTRATOR, `/sittings/${sittingId}/attendance`);
    await user.press("Remove number 1");
    await user.save("Save the attendance");
    const { attendance } = await stage.call(ADMINISTRATOR, "GET", `/sittings/${sittingId}`);
    assert.deepEqual(
      attendance.map((/** @type {any} */ it) => [it.memberId, it.interests]),
      [[second.memberId, []]],
    );
    await user.leave();
  });

  test("keeps text as text, and the child out of addresses, titles and storage", async () => {
    const user = await typing();
    const titles = [await user.page.title()];
    await user.save("Save the action");
    await user.main.getByRole("link", { name: TYPED }).waitFor();
    const name = `${child.givenName} ${child.familyName}`;
    for (const link of [TYPED, name, "Write an exception report", name, "See the history", "Find a child"]) {
      if (link === "Write an exception report") await user.unfold("More actions");
      await user.follow(link);
      titles.push(await user.page.title());
    }
    await user.page.getByLabel(/^Name/).fill(child.familyName);
    await user.press("Search");
    await user.follow(name);
    await user.page.goBack();
    await user.main.locator("[data-row]:focus", { hasText: name }).waitFor();
    await user.follow(name);
    await user.follow("Search results");
    assert.equal(await user.main.getByRole("textbox").first().inputValue(), child.familyName);
    await user.follow(name);
    await user.unfold("More actions");
    await user.follow("Record a review, plan or meeting");
    await user.choose("What has happened?", "Permanence plan");
    await user.open("/weekly-list?list=missing_data");
    await user.follow(/^Enter: /);
    await user.page.getByLabel("Note").fill(TYPED);
    const [local, ...others] = await user.page.evaluate(async () => [
      { ...localStorage },
      { ...sessionStorage },
      await indexedDB.databases(),
      await caches.keys(),
    ]);
    assert.match(JSON.stringify(local), /^{"lastInputAt:social_worker":"\d+"}$/);
    assert.deepEqual(others, [{}, [], []]);
    const traces = JSON.stringify([
      titles,
      user.addresses,
      await user.page.evaluate(() => history.state),
      await user.page.context().cookies(),
    ]);
    for (const secret of [
      child.givenName,
      child.familyName,
      child.reference,
      child.reason.code,
      "permanence_plan",
      "aunt",
      "planted",
    ]) {
      assert(!new RegExp(`\\b${secret}\\b`).test(traces), `the browser has kept "${secret}"`);
    }
    await user.leave();
  });

  test("links to the accessibility statement in a new tab, so that the draft stays", async () => {
    const user = await typing();
    const link = user.page.getByRole("contentinfo").getByRole("link", { name: /^Accessibility statement/ });
    assert.deepEqual([await link.getAttribute("href"), await link.getAttribute("target")], [STATEMENT, "_blank"]);
    await user.leave();
  });

  test("refuses an accessibility statement that is not a web address", async () => {
    const user = await stage.signIn("social_worker");
    await user.page.route("**/config.json", async (route) => {
      const config = await (await route.fetch()).json();
      await route.fulfill({ json: { ...config, accessibilityStatement: "file:///statement.html" } });
    });
    await user.page.reload();
    assert.match(await user.page.getByRole("alert").innerText(), /no valid "accessibilityStatement"/);
  });

  test("reads only the records of the screen", async () => {
    const user = await typing();
    const reads = user.addresses.flatMap((it) => it.match(/\/v1\/councils\/derby\/([^?]+)/)?.[1] ?? []);
    assert.deepEqual(reads.sort(), [
      `cases/${child.caseId}/overview`,
      `cases/${child.caseId}/staff`,
      "codes",
      "people",
    ]);
  });

  test("hides the screen after a time without input, and keeps the draft for the same user", async () => {
    const user = await typing();
    await user.wait(16);
    await user.page.getByRole("heading", LOCKED).waitFor();
    assert.doesNotMatch(await user.page.locator("body").innerText(), new RegExp(child.familyName));
    assert(await description(user).isHidden());
    await inspect(user.page, "the lock");
    await user.signInAgain("social_worker");
    await user.press("Save the action");
    await assertSavedOnce(user);
  });

  test("gives neither a reload nor another user the locked screen", async () => {
    const user = await typing();
    await user.wait(16);
    await user.page.getByRole("heading", LOCKED).waitFor();
    const tab = await user.page.context().newPage();
    await tab.goto(user.page.url(), { waitUntil: "commit" });
    await tab.getByRole("button", { name: "Log in" }).waitFor();
    await user.signInAgain("team_manager");
    await user.page.getByRole("heading", { name: "How the children are doing" }).waitFor();
    await user.open(`/children/${child.caseId}/task`);
    assert.equal(await description(user).inputValue(), "");
    await user.leave();
  });

  test("clears drafts and every tab on signing out", async () => {
    const user = await typing();
    const tab = await user.page.context().newPage();
    await tab.goto(user.page.url(), { waitUntil: "commit" });
    await tab.getByLabel("What is to be done?").waitFor();
    user.page.once("dialog", (dialog) => dialog.accept());
    await user.press("Sign out");
    await user.press("Yes, sign me out");
    for (const page of [user.page, tab]) await page.getByRole("heading", { name: "You have signed out" }).waitFor();
    await inspect(user.page, "the screen after signing out");
    await user.page.getByRole("link", { name: "Sign in" }).press("Enter");
    await logIn(user.page, "social_worker");
    await user.page.getByRole("heading", { name: "My work" }).waitFor();
    await user.open(`/children/${child.caseId}/task`);
    assert.equal(await description(user).inputValue(), "");
    await user.leave();
  });

  test("has no code for the sandbox in its production build", () => {
    const files = readdirSync(join(BUILD, "assets"));
    assert(files.length > 0);
    for (const file of files)
      assert.doesNotMatch(readFileSync(join(BUILD, "assets", file), "utf8"), /sandbox|Move the clock/i);
  });
});
