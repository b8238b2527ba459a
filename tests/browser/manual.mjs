// Reads and searches the manual at /docs/ in Chromium, which can reach only the server. Usage: manual.mjs PROGRAM
// @ts-check
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

// The packages of the checks are in the working directory, not beside this file.
const { chromium } = createRequire(`${process.cwd()}/`)("playwright-core");
const folder = mkdtempSync(join(tmpdir(), "manual-"));
const server = spawn(process.argv[2], ["sandbox", "--port", "0"], { cwd: folder, stdio: ["ignore", "pipe", "inherit"] });

/** @param {string} docs The address of the page. */
async function readManual(docs) {
  const executablePath = execFileSync("which", ["chromium"], { encoding: "utf8" }).trim();
  const browser = await chromium.launch({ executablePath, args: ["--disable-background-networking"] });
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    /** @type {string[]} */
    const faults = [];
    page.on("pageerror", (/** @type {Error} */ error) => faults.push(error.message));
    await page.route((/** @type {URL} */ url) => url.origin !== new URL(docs).origin, (/** @type {any} */ route) => {
      faults.push(`a request for ${route.request().url()}`);
      return route.abort();
    });
    const isInView = (/** @type {string} */ id) => page.waitForFunction((/** @type {string} */ id) => {
      const top = document.getElementById(id)?.getBoundingClientRect().top;
      return top !== undefined && top > -1 && top < innerHeight;
    }, id);

    await page.goto(docs);
    await page.getByRole("searchbox").fill("rehearse restore");
    await page.getByRole("navigation", { name: "Found in the manual" }).getByRole("link").first().click();
    await isInView("rehearse-a-restore");

    await page.getByRole("link", { name: "All pages" }).click();
    await page.getByRole("link", { name: "The API", exact: true }).last().click();
    await page.getByRole("link", { name: "a CSV table" }).click();
    await isInView("tables");

    // In the page's source, this sentence directly follows a comment.
    await page.goto(`${docs}?guide=life-cycles`);
    await page.getByText("A new record is Listed.", { exact: true }).waitFor();
    assert.deepEqual(faults, []);
  } finally {
    await browser.close();
  }
}

try {
  let docs = "";
  for await (const line of createInterface({ input: server.stdout })) {
    if ((docs = line.match(/http\S+\/docs\//)?.[0] ?? "")) break;
  }
  assert.ok(docs, "the sandbox did not start");
  await readManual(docs);
  console.log("manual: the search and the links work");
} finally {
  if (server.kill()) await once(server, "exit");
  rmSync(folder, { recursive: true });
}
