// The screen locks only when it should, and opens only for a user who has proved who they are.
import assert from "node:assert/strict";
import { after, beforeEach, test } from "node:test";
import { inspect } from "./support/inspect.js";
import { startStage } from "./support/stage.js";
import { User } from "./support/user.js";

const WORKER = "social_worker";
const ACCOUNT = /Robin Invented \(social\.worker@example\.org\)/;

const stage = await startStage("derby", "--children", "0");
after(() => stage.stop());
beforeEach(() => stage.reset());

/** @type {(user: User) => Promise<string>} */
const heading = (user) => user.page.getByRole("heading", { level: 1 }).innerText();

/** @type {(user: User) => Promise<void>} */
const locked = (user) => user.page.getByRole("heading", { name: "Sign in again to continue" }).waitFor();

/** Opens the user's screen in a second tab. @type {(user: User) => Promise<User>} */
async function secondTab(user) {
  const tab = new User(await user.page.context().newPage(), user.site);
  await tab.page.goto(user.page.url(), { waitUntil: "commit" });
  await tab.settled();
  return tab;
}

/** A user who signed in at the provider an hour ago, and whose screen has locked. @returns {Promise<User>} */
async function away() {
  stage.provider.backdatesSeconds = 3600;
  const user = await stage.signIn(WORKER);
  stage.provider.backdatesSeconds = 0;
  await user.wait(16);
  await locked(user);
  return user;
}

test("work in one tab keeps the others open, until all are idle", async () => {
  const user = await stage.signIn(WORKER);
  const tab = await secondTab(user);
  await user.wait(10);
  await user.follow("Sittings");
  await user.wait(20);
  await tab.follow("Find a child");
  assert.equal(await heading(tab), "Find a child");
  await user.page.reload({ waitUntil: "commit" });
  await user.page
    .getByRole("heading", { name: /^Sittings$/ })
    .or(user.page.getByRole("button", { name: "Log in" }))
    .waitFor();
  assert(user.page.url().endsWith("/sittings"), "the provider asks for the password");
  await user.wait(36);
  await Promise.all([locked(user), locked(tab)]);
  await user.leave();
});

test("unlocking one tab does not lock the other at its next renewal, but a renewal for another user does", async () => {
  const user = await stage.signIn(WORKER);
  const tab = await secondTab(user);
  await user.wait(16);
  // The two logins have different times.
  for (const [place, one] of [user, tab].entries()) {
    await locked(one);
    stage.provider.backdatesSeconds = place === 0 ? 5 : 0;
    await one.signInAgain(WORKER);
    await one.page.getByRole("heading", { name: "My work" }).waitFor();
  }
  const before = stage.provider.grants.length;
  await user.wait(27);
  for (const one of [user, tab]) {
    await one.page.getByRole("link", { name: "Sittings", exact: true }).press("Enter");
    await one.page.getByRole("heading", { name: /^(Sittings|Sign in again to continue)$/ }).waitFor();
    assert.equal(await heading(one), "Sittings");
  }
  assert.deepEqual(stage.provider.grants.slice(before), ["refresh_token", "refresh_token"]);

  stage.provider.renewsAs = "team_manager";
  await user.wait(38);
  await user.page.getByRole("link", { name: "Panel members" }).press("Enter");
  await locked(user);
  assert.equal(stage.provider.grants.length, before + 3, "the lock has another cause");
  await user.leave();
});

test("the lock names the account, and tells the provider whose password to ask for", async () => {
  const user = await away();
  assert.match(await user.main.innerText(), ACCOUNT);
  await user.signInAgain(WORKER);
  await user.page.getByRole("heading", { name: "My work" }).waitFor();
  assert.equal(stage.provider.hint, "social.worker@example.org");
  await user.leave();
});

test("stays locked, also after a reload, if auth_time shows that the provider asked nothing", async () => {
  const user = await away();
  stage.provider.ignoresPrompt = "with auth_time";
  await user.press("Sign in again");
  await user.main.getByRole("alert").getByText("did not ask you to prove who you are").waitFor();
  await inspect(user.page, "the lock after a sign-in without proof");
  await user.page.reload({ waitUntil: "commit" });
  await locked(user);
  assert.equal(await user.page.getByRole("navigation").count(), 0);

  stage.provider.ignoresPrompt = undefined;
  await user.signInAgain(WORKER);
  await user.page.getByRole("heading", { name: "My work" }).waitFor();
  await user.leave();
});

test("trusts a provider that sends no auth_time", async () => {
  const user = await away();
  stage.provider.ignoresPrompt = "without auth_time";
  await user.press("Sign in again");
  await user.page.getByRole("heading", { name: "My work" }).waitFor();
  await user.leave();
});

test("a provider's outage is like a lost connection", async () => {
  const user = await stage.signIn(WORKER);
  await user.wait(11);
  const outages = {
    "an error code": { status: 503, type: "application/json", body: '{"error":"temporarily_unavailable"}' },
    "a proxy's page": { status: 502, type: "text/html", body: "<h1>Bad gateway</h1>" },
    "no body": { status: 500, type: "application/json", body: "" },
  };
  for (const [name, outage] of Object.entries(outages)) {
    stage.provider.outage = outage;
    await user.open("/sittings");
    assert.match(await user.main.innerText(), /cannot be reached/, name);
  }
  stage.provider.outage = undefined;

  // The provider never gets this request, so it times out.
  await user.page.route("**/token", () => undefined, { times: 1 });
  await Promise.all([user.page.waitForRequest("**/token"), user.press("Try again")]);
  await user.page.clock.fastForward(31_000);
  await user.settled();
  assert.match(await user.main.innerText(), /cannot be reached/, "a timeout");

  await user.press("Try again");
  await user.page.getByRole("heading", { name: "Sittings" }).waitFor();
  await user.leave();
});
