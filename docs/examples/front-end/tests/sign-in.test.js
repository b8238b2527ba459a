// Signs in at a real OpenID provider with PKCE, to a server that trusts that provider's own tokens.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { inspect } from "./support/inspect.js";
import { startProvider } from "./support/provider.js";
import { serveSite } from "./support/site.js";
import { launchChromium, listen, onPath } from "./support/tools.js";
import { logIn, User } from "./support/user.js";

const program = onPath("permanence");

/** @type {(context: import("node:test").TestContext, issuer: string) => Promise<string>} */
async function startServer(context, issuer) {
  const cwd = mkdtempSync(join(tmpdir(), "sign-in-"));
  const env = {
    PERMANENCE__MODE: "development",
    PERMANENCE__SERVER__PORT: "0",
    PERMANENCE__AUTH__ISSUERS: `[{issuer = "${issuer}", algorithms = ["RS256"], councils = ["derby"], roles = {"Permanence.Panel" = "panel_administrator"}}]`,
  };
  execFileSync(program, ["migrate"], { cwd, env, stdio: "pipe" });
  const server = spawn(program, ["serve"], { cwd, env });
  const ended = once(server, "close");
  context.after(async () => {
    server.kill("SIGKILL");
    await ended;
    rmSync(cwd, { recursive: true });
  });
  return new Promise((resolve, reject) => {
    let last = "";
    for (const input of [server.stdout, server.stderr]) {
      createInterface({ input }).on("line", (line) => {
        const found = (last = line).match(/127\.0\.0\.1:[1-9]\d+/)?.[0];
        if (found && !issuer.endsWith(found)) resolve(`http://${found}`);
      });
    }
    ended.then(() => reject(new Error(`the server did not start: ${last}`)));
  });
}

/** @param {import("node:test").TestContext} context */
async function startSite(context) {
  const { server, origin } = await listen();
  const provider = await startProvider(origin);
  const site = { origin, issuer: provider.issuer, council: "derby" };
  serveSite(server, { ...site, url: await startServer(context, provider.issuer) });
  const browser = await launchChromium();
  context.after(() => browser.close());
  return { browser, provider, site };
}

test("a mail's link survives the sign-in, and an expired token is renewed without leaving the page", async (context) => {
  const { browser, provider, site } = await startSite(context);
  const user = await User.signIn(browser, site, "Permanence.Panel", "/members/new");
  assert.equal(user.page.url(), `${site.origin}/derby/members/new`);
  assert.match(
    user.addresses.find((it) => it.startsWith(`${provider.issuer}/auth?`)) ?? "",
    /code_challenge_method=S256/,
  );
  await user.choose("Post", "IRO representative");
  await user.main.getByLabel("Name, if").fill("Toni Brook");

  let loads = 0;
  user.page.on("load", () => loads++);
  await user.wait(11);
  await user.save("Appoint");
  await user.main.getByRole("link", { name: "Toni Brook" }).waitFor();
  assert.deepEqual(provider.grants, ["authorization_code", "refresh_token"]);
  assert.equal(loads, 0);
  await user.leave();
});

test("a user whose account has no role sees which account it is, and changes it", async (context) => {
  const { browser, site } = await startSite(context);
  const user = await User.arrive(browser, site);
  await logIn(user.page, "admin.robin");
  await user.page.getByRole("heading", { name: "This page cannot be shown" }).waitFor();
  assert.match(await user.main.innerText(), /Robin Invented \(admin\.robin@example\.org\)/);
  await inspect(user.page, "the page for an account without a role");
  await user.press("Sign out");
  await user.press("Yes, sign me out");
  await user.page.getByRole("link", { name: "Sign in" }).press("Enter");
  await logIn(user.page, "Permanence.Panel");
  await user.page.getByRole("heading", { name: "My work" }).waitFor();
  await user.leave();
});
