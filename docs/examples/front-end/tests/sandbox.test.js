// The build for the sandbox works at the sandbox's own address, without settings or a sign-in.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { build } from "vite";
import { inspect } from "./support/inspect.js";
import { startStage } from "./support/stage.js";
import { EXAMPLE } from "./support/tools.js";
import { User } from "./support/user.js";

test("a visitor opens the weekly list, changes their role and moves the clock", async (context) => {
  const outDir = mkdtempSync(join(tmpdir(), "sandbox-build-"));
  context.after(() => rmSync(outDir, { recursive: true }));
  await build({ root: EXAMPLE, mode: "sandbox", logLevel: "error", build: { outDir } });
  const { url: origin, browser, stop } = await startStage("derby", "--england", "--screens", outDir);
  context.after(stop);

  const user = await User.arrive(browser, { origin, issuer: origin, council: "derby" });
  await user.page.getByRole("heading", { name: "How the children are doing" }).waitFor();
  await user.follow("Weekly list");
  await user.main.getByRole("table").first().waitFor();
  await inspect(user.page, "the weekly list in the sandbox");

  await user.page.getByLabel("Today is").fill("2026-04-20");
  await user.press("Move the clock");
  await user.main.getByText(/^20 April 2026 · data up to /).waitFor();
  await user.main.getByRole("table").getByRole("link").first().click();
  await user.main.getByRole("heading", { name: "What needs action" }).waitFor();
  await user.main.getByText(/^The case system's data goes up to .* Later changes are not shown\.$/).waitFor();
  await user.page.getByLabel("You are").selectOption("social_worker");
  await user.page.getByRole("banner").getByText("social worker").waitFor();
  await user.press("Sign out");
  await user.page.getByRole("heading", { name: "You have signed out" }).waitFor();
  assert(!user.addresses.includes(`${origin}/config.json`));
  await user.leave();
});
