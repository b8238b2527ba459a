// Opens the weekly page of invented councils in Chromium. It must meet WCAG 2.2 AA as far as axe can tell, and its first sheet
// must print on one side of A4. Usage: weekly-page.mjs PROGRAM FOLDER. The folder gets the pages, their prints and the README's picture.
// @ts-check
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

// The packages of the checks are in the working directory, not beside this file.
const require = createRequire(`${process.cwd()}/`);
const [program, folder] = process.argv.slice(2);
const [LAST_WEEK, TODAY] = ["2026-12-14", "2026-12-21"];
const WCAG = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];

/** @type {(command: string, ...words: string[]) => string} */
const run = (command, ...words) => execFileSync(command, words, { cwd: folder, encoding: "utf8", stdio: "pipe" });

/**
 * Writes the files of a council with England's proportions, and returns the references of its drifting children.
 * @param {string} files
 * @param {number} children
 * @returns {string[]}
 */
function invent(files, children) {
  const table = run(program, "invent", "--england", "--children", `${children}`, "--as-of", LAST_WEEK, "--files", files);
  return table.trim().split("\n").slice(1).map((line) => line.split(",")[0]);
}

/**
 * Adds notes to last week's page, as if its report had read them from a workbook. One in four is late by today.
 * @type {(name: string, children: string[], people: string[], texts: string[]) => void}
 */
function agree(name, children, people, texts) {
  const typed = children.flatMap((child, at) => {
    const note = { note: texts[at % texts.length], who: people[at % people.length], by: at % 4 ? "2027-01-08" : "2026-12-18" };
    return Object.entries(note).map(([field, text]) => [[child, field], { text, on: LAST_WEEK }]);
  });
  const page = readFileSync(join(folder, name), "utf8");
  writeFileSync(join(folder, name), page.replace("&quot;typed&quot;:[]", `"typed":${JSON.stringify(typed)}`.replaceAll('"', "&quot;")));
}

/**
 * Checks a page, and returns the text of its first printed sheet.
 * @param {string} name
 * @returns {Promise<string>}
 */
async function check(name) {
  const [page, html] = [await browser.newPage(), readFileSync(join(folder, `${name}.html`), "utf8")];
  await page.setContent(html);
  await page.evaluate(require("axe-core").source);
  /** @type {{ id: string, nodes: { html: string }[] }[]} */
  const violations = await page.evaluate(`axe.run({ runOnly: ${JSON.stringify(WCAG)}, resultTypes: ["violations"] }).then((it) => it.violations)`);
  assert.deepEqual(violations.map((it) => `${it.id}: ${it.nodes[0].html}`), [], `${name}: axe found violations`);
  for (const [, target] of html.matchAll(/href="#([^"]+)"/g)) assert(html.includes(`id="${target}"`), `${name}: no section ${target}`);

  await page.pdf({ path: join(folder, `${name}.pdf`), preferCSSPageSize: true });
  assert.match(run("pdfinfo", `${name}.pdf`), /\(A4\)/);
  const [first, second] = run("pdftotext", "-layout", "-l", "2", `${name}.pdf`, "-").split("\f");
  const next = await page.locator(".page + h2").first().innerText();
  assert.equal(second.trim().split("\n")[0], next, `${name}: the first sheet runs over`);
  assert.doesNotMatch(first, /(ENG|PRACTICE)-[A-Z]/, `${name}: the first sheet has clause codes`);
  return first;
}

mkdirSync(folder, { recursive: true });
const files = mkdtempSync(join(folder, "files-"));
const browser = await require("playwright-core").chromium.launch({
  executablePath: run("sh", "-c", "command -v chromium").trim(),
  args: ["--disable-gpu", "--disable-quic"],
});
try {
  const ordinary = join(files, "ordinary");
  const drifting = invent(ordinary, 560);
  const report = ["report", ordinary, "--council-name", "Anytown Council", "--out", "ordinary.html"];
  run(program, ...report, "--as-of", LAST_WEEK);
  const listed = new Set((await check("ordinary")).match(/\b\d{7}\b/g));
  const names = [...listed].map((it, at) => `${it},${["Wren", "Robin", "Jay", "Linnet"][at % 4]},Example`);
  writeFileSync(join(ordinary, "names.csv"), ["reference,givenName,familyName", ...names].join("\n"));
  agree("ordinary.html", drifting.filter((_, at) => at % 3 !== 2), ["Sam Example", "Bea Example"], ["Ask the aunt for her decision.", "Book the planning meeting.", "Get the date of the hearing from Legal."]);
  run(program, ...report, "--as-of", TODAY, "--since", "ordinary.html", "--names", "full");
  const sheet = await check("ordinary");
  const whole = run("pdftotext", "ordinary.pdf", "-");
  assert.deepEqual(drifting.filter((it) => !whole.includes(it)), [], "drifting children are on no page");
  const named = drifting.filter((it) => sheet.includes(it)).length;
  console.log(`The first sheet names ${named} of the ${drifting.length} drifting children.`);
  assert(named >= 10);
  assert.match(sheet, /Late: due 18 December/);
  run("pdftoppm", "-png", "-r", "120", "-singlefile", "ordinary.pdf", "weekly-list");

  // Long names, teams and notes, old data, a policy and many changes all take room.
  const crowded = join(files, "crowded");
  const references = invent(crowded, 80);
  const rows = references.map((it, at) => `${it},Wilhelmina Maximiliana,Wolfeschlegel-Example,CHILDREN IN CARE AND CARE LEAVERS WEST ${at}`);
  writeFileSync(join(crowded, "names.csv"), ["reference,givenName,familyName,team", ...rows].join("\n"));
  const again = ["report", crowded, "--council", "bradford", "--names", "full", "--out", "crowded.html"];
  run(program, ...again, "--as-of", LAST_WEEK);
  agree("crowded.html", references, ["Wilhelmina Maximiliana Example"], ["WORD ".repeat(200), "w".repeat(900)]);
  run(program, ...again, "--as-of", "2027-03-01", "--since", "crowded.html");
  assert.match(await check("crowded"), /Wilhelmina/);
} finally {
  await browser.close();
  rmSync(files, { recursive: true });
}
