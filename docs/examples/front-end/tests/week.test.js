// Managers, reviewing officers and the data protection officer run their week in a council with England's proportions.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { inflateRawSync } from "node:zlib";
import { inspect } from "./support/inspect.js";
import { startStage } from "./support/stage.js";

/** @typedef {import("./support/user.js").User} User */

const HEAD = "head_of_service";
const MANAGER = "team_manager";
const OFFICER = "independent_reviewing_officer";

// A reset would import the council again, so each test works on other children.
const stage = await startStage("derby", "--england", "--children", "220");
after(() => stage.stop());

/** @type {(role: string, query: string) => Promise<any[]>} */
const rowsOf = async (role, query) => (await stage.call(role, "GET", `/overdue-children?${query}`)).items;

/** @type {(user: User, caseId: string) => import("playwright-core").Locator} */
const rowOf = (user, caseId) => user.main.locator(`[data-row="${caseId}"]`);

/** The id of the row that has the focus, if it is in view. @type {(user: User) => Promise<string | false | undefined>} */
const placeOf = (user) =>
  user.page.evaluate(() => {
    const row = /** @type {HTMLElement} */ (document.activeElement);
    const { top, bottom } = row.getBoundingClientRect();
    return top >= 0 && bottom <= innerHeight && row.dataset.row;
  });

/** The requests to the API while the user takes a step. @type {(user: User, step: () => Promise<unknown>) => Promise<string[]>} */
async function requestsOf(user, step) {
  const before = user.addresses.length;
  await step();
  return user.addresses.slice(before).filter((address) => address.includes("/v1/"));
}

/** The XML of one part of a workbook. @type {(workbook: Buffer, name: string) => string} */
function partOf(workbook, name) {
  const at = workbook.indexOf(name);
  const extraLength = workbook.readUInt16LE(at - 2);
  return inflateRawSync(workbook.subarray(at + name.length + extraLength)).toString();
}

test("each figure of the first screen leads to its children", async () => {
  const { figures, teams } = await stage.call(HEAD, "GET", "/weekly-figures");
  const user = await stage.signIn(HEAD);
  assert.equal(await user.page.locator("h1").innerText(), "How the children are doing");
  await inspect(user.page, "the overview");
  for (const { label, children, earlier } of figures) {
    const tile = user.main.getByRole("listitem").filter({ hasText: label }).first();
    assert.match(await tile.innerText(), new RegExp(`Last week: ${earlier}$`));
    await user.follow(tile.getByRole("link"));
    assert.match(await user.main.locator(".tabs [aria-current]").innerText(), new RegExp(`\\(${children}\\)$`), label);
    await user.follow("Overview");
  }
  const [{ team, workers, earlier: lastWeek }] = teams;
  const [{ socialWorkerName, counts }] = workers;
  const ofTeam = user.main.getByRole("row").filter({ has: user.page.getByRole("link", { name: team, exact: true }) });
  assert.match(await ofTeam.innerText(), new RegExp(`Last week: ${lastWeek.inCare}\\s`));
  await user.follow(team);
  await user.follow(`${counts.waitingLongest}: Waiting too long, ${socialWorkerName}`);
  const rows = await user.main.locator("[data-row]").allInnerTexts();
  assert.deepEqual(
    [rows.length, rows.every((row) => row.includes(`${socialWorkerName}, ${team}`))],
    [counts.waitingLongest, true],
  );
  await user.main.getByLabel("Stage").selectOption({ label: "Settled" });
  await user.follow(user.main.getByRole("button", { name: "Apply filters" }));
  await user.follow(/^All children/);
  assert.match(await user.main.getByRole("heading", { level: 1 }).innerText(), /Weekly list: .*Settled/);
  assert((await user.main.locator("[data-row]").allInnerTexts()).every((row) => row.includes("Settled")));
  await user.leave();
});

test("a breach of the law is first, and looks like one", async () => {
  const user = await stage.signIn(HEAD, "/weekly-list");
  const [gravest] = await rowsOf(HEAD, "list=breaches");
  const first = await user.main.locator("[data-row]").first().innerText();
  assert(first.includes(gravest.reference));
  assert(first.includes(`Breach of the law ${gravest.reason.title}, for ${gravest.reason.overdueFor}`), first);
  assert.match(first, /Agree an action\s+Accept the delay/);
  await inspect(user.page, "the list for a meeting");
  const { caseId } = (await rowsOf(HEAD, "sort=gravity")).find(
    ({ reason }) => reason.responsibleRole !== "social_worker",
  );
  await user.follow(rowOf(user, caseId).getByRole("link", { name: "Agree an action" }));
  assert.match(await user.main.getByLabel("Who is to do it?").locator("option:checked").innerText(), /social worker/i);
  await user.leave();
});

test("an action reaches the person who is named, and the manager is back at the row", async () => {
  const user = await stage.signIn(MANAGER, "/weekly-list?list=in_care");
  const firstPage = await user.main.locator("[data-row]").count();
  await user.press("Show more");
  const later = user.main.locator("[data-row]").nth(firstPage + 3);
  const caseId = (await later.getAttribute("data-row")) ?? "";
  /** @type {(what: string, who: (menu: import("playwright-core").Locator) => import("playwright-core").Locator, doubt?: RegExp) => Promise<string>} */
  const agree = async (what, who, doubt) => {
    await user.follow(rowOf(user, caseId).getByRole("link", { name: "Agree an action" }));
    const menu = user.main.getByLabel("Who is to do it?");
    const label = await who(menu).innerText();
    await menu.selectOption({ label });
    await user.main.getByLabel("What is to be done?").fill(what);
    await user.main.getByLabel("By when?").fill("2026-03-20");
    const name = label.replace(/ \(.*/, "");
    if (doubt) assert.match(await user.doubts("Save the action"), doubt);
    assert.equal(await user.save(doubt ? "Save anyway" : "Save the action"), `The action is saved. It is for ${name}.`);
    assert.equal(await placeOf(user), caseId);
    return name;
  };

  const manager = await agree("Ask the aunt.", (menu) => menu.locator("optgroup").first().getByText("Team manager"));
  assert.match(await rowOf(user, caseId).innerText(), new RegExp(`Ask the aunt.\\s+${manager}\\s+By 20 March 2026`));
  await agree(
    "Ring the school.",
    (menu) => menu.getByText("Social worker, south").first(),
    /cannot open this case.*It is on the list of/,
  );

  await user.follow(rowOf(user, caseId).getByRole("link"));
  await user.page.goBack();
  await rowOf(user, caseId).waitFor();
  assert.equal(await placeOf(user), caseId);
  await user.follow("My work");
  const task = user.main.getByRole("row", { name: /^Ask the aunt/ });
  assert.match(await task.innerText(), new RegExp(`For ${manager}`));
  await user.follow(task.getByRole("link"));
  await user.main.getByLabel("Note").fill("She will apply.");
  await user.save("Mark as done");
  await user.follow("Overview");
  await user.follow("See the agreed actions");
  assert.match(await user.main.innerText(), /Ring the school/);
  await user.follow(/^Agreed actions done/);
  assert.match(await user.main.innerText(), /Ask the aunt.\s+She will apply/);
  await inspect(user.page, "the actions that are done");
  await user.leave();
});

test("a dropped task is on a list, with who dropped it and why, and is reopened there", async () => {
  const [{ caseId, givenName }] = await rowsOf("social_worker", "list=in_care");
  const { id } = await stage.call(MANAGER, "POST", "/actions", { caseId, description: "Ask the uncle." });
  await stage.call("social_worker", "POST", `/follow-ups/${id}/cancellation`, { reason: "No time." });
  const [worker] = (await stage.call(HEAD, "GET", "/people?reference=social_worker")).items;
  const user = await stage.signIn(MANAGER, "/set-aside");
  await user.follow("See all dropped tasks");
  assert.match(
    await rowOf(user, id).innerText(),
    new RegExp(`Ask the uncle.*${givenName}.*${worker.name}\\s+No time`, "s"),
  );
  await user.follow(/^Reopen: Ask the uncle/);
  await user.main.getByLabel("Why does the task still need doing?").fill("He has written.");
  assert.equal(await user.save("Reopen the task"), "The task is open again.");
  assert.match(await user.main.innerText(), /Dropped tasks\s+There are none/);
  await user.leave();
});

test("one form accepts a child's overdue step and their long wait", async () => {
  const waiting = await rowsOf(HEAD, "list=waiting_longest&team=south");
  const overdue = await rowsOf(HEAD, "team=south&sort=gravity");
  const at = overdue.findIndex(
    (row) => row.furtherReasons.length === 0 && waiting.some(({ caseId }) => caseId === row.caseId),
  );
  const { caseId, reason } = overdue[at];
  const user = await stage.signIn(HEAD, "/weekly-list?team=south");
  await user.follow(rowOf(user, caseId).getByRole("link", { name: "Accept the delay" }));
  const ticked = user.main.getByRole("checkbox", { checked: true });
  assert.equal(await ticked.count(), 1);
  assert(await user.main.getByRole("checkbox", { name: reason.message.slice(0, 30) }).isChecked());
  for (const box of await user.main.getByRole("checkbox").all()) await box.check();
  await user.main.getByLabel("Accept the delay until").fill("2026-06-01");
  await user.fillIn("2026-06-01");
  assert.equal(await user.save("Accept the delay"), "The delays are accepted.");
  assert.equal(await placeOf(user), (overdue[at + 1] ?? overdue[at - 1]).caseId);
  for (const list of ["overdue", "waiting_longest"])
    assert(!(await rowsOf(HEAD, `list=${list}&team=south`)).some((row) => row.caseId === caseId), list);

  // It was the wrong child.
  await user.follow(/^Delay accepted/);
  await user.follow(rowOf(user, caseId).getByRole("link", { name: "See why, and who accepted it" }));
  assert.match(await user.main.innerText(), /Accepted by\s+\w+ \w+/);
  await user.follow("Back to the list");
  await user.follow(rowOf(user, caseId).getByRole("link", { name: "Change or end the acceptance" }));
  for (const box of await user.main.getByRole("checkbox").all()) await box.check();
  await user.fillIn("2026-06-01");
  assert.equal(await user.save("Save"), "The acceptance has ended.");
  for (const list of ["overdue", "waiting_longest"])
    assert(
      (await rowsOf(HEAD, `list=${list}&team=south`)).some((row) => row.caseId === caseId),
      list,
    );
  await user.leave();
});

test("a slow step that is left unticked stays on the list", async () => {
  const rows = await rowsOf(HEAD, "list=waiting_longest&team=north&limit=200");
  /** @type {(row: any) => any[]} */
  const slow = (row) =>
    [row.reason, ...row.furtherReasons].filter(({ matter }) => !["permanent_home", "repeated_moves"].includes(matter));
  const row = rows.find((one) => slow(one).length > 1 && one.furtherReasons.length >= slow(one).length);
  const user = await stage.signIn(HEAD, "/weekly-list?list=waiting_longest&team=north");
  await user.follow(rowOf(user, row.caseId).getByRole("link", { name: "Accept the delay" }));
  await user.main.getByLabel("Accept the delay until").fill("2026-06-01");
  await user.fillIn("2026-06-01");
  await user.save("Accept the delay");
  const left = (await rowsOf(HEAD, "list=waiting_longest&team=north&limit=200")).find(
    ({ caseId }) => caseId === row.caseId,
  );
  assert.equal(slow(left).length, slow(row).length - 1);
  await user.leave();
});

test("the rules that are set aside have a long wait, also for a period", async () => {
  const [{ caseId, reason }] = await rowsOf(HEAD, "list=waiting_longest&team=east");
  const report = { code: reason.code, reasons: "No home is free.", plan: "Search.", acceptedUntil: "2026-06-01" };
  await stage.call(HEAD, "POST", `/cases/${caseId}/exception-reports`, report);
  const user = await stage.signIn(HEAD, "/set-aside");
  const row = user.main.getByRole("row").filter({ hasText: `Warning of a long wait, ${reason.clauses[0]}` });
  assert.equal(await row.count(), 1);
  const show = user.main.getByRole("button", { name: "Show the period" });
  await user.main.getByLabel("First day").fill("2026-02-01");
  await user.follow(show);
  assert.match(await user.main.innerText(), /1 February 2026 to 2 March 2026/);
  assert.equal(await row.count(), 1);
  await inspect(user.page, "a period's rules", process.env.PICTURES && `${process.env.PICTURES}/set-aside`);
  await user.main.getByLabel("First day").fill("2020-02-01");
  await user.main.getByLabel("Last day").fill("2020-02-29");
  await user.follow(show);
  assert.match(await user.main.innerText(), /No rule was set aside in this period/);
  await user.leave();
});

test("a child's page names their sibling", async () => {
  const all = await rowsOf(HEAD, "list=in_care&limit=200");
  const { caseId, siblings } = all.find((row) => row.siblings.length > 0);
  const user = await stage.signIn(HEAD, `/children/${caseId}`);
  await user.follow(`${siblings[0].child.givenName} ${siblings[0].child.familyName}`);
  assert(user.page.url().endsWith(siblings[0].caseId));
  await user.leave();
});

test("a reviewing officer's work has their own reviews, and no other officer's", async () => {
  /** @type {(query: string) => Promise<string[]>} */
  const reviews = async (query) =>
    (await rowsOf(OFFICER, `list=due_soon&matter=statutory_review${query}`)).map((row) => row.caseId);
  const [own, all] = [await reviews("&mine=true"), await reviews("")];
  assert(own.length > 0 && own.length < all.length);
  const user = await stage.signIn(OFFICER);
  for (const caseId of all) assert.equal(await rowOf(user, caseId).count(), own.includes(caseId) ? 1 : 0);
  await user.follow(rowOf(user, own[0]).getByRole("link"));
  assert.match(await user.main.innerText(), /Next review\s+Due by \d+ March 2026/);
  await inspect(user.page, "a child's story");
  await user.leave();
});

test("the administrator arranges cover, and ends it", async () => {
  /** @type {() => Promise<number>} */
  const children = async () => (await stage.call("social_worker", "GET", "/weekly-figures")).counts.inCare;
  const before = await children();
  const [absent, colleague] = await Promise.all(
    ["social_worker_3", "social_worker"].map(
      async (id) => (await stage.call(HEAD, "GET", `/people?reference=${id}`)).items[0],
    ),
  );
  const user = await stage.signIn("panel_administrator");
  await user.follow("Cover for leave");
  await user.choose("Who is on leave?", `${absent.name} (Social worker, east)`);
  await user.choose("Who covers?", `${colleague.name} (Social worker, north)`);
  await user.main.getByLabel("Last day of the cover").fill("2026-03-20");
  assert.equal(await user.save("Save the cover"), "The cover is arranged.");
  assert((await children()) > before);
  await user.choose("Which cover?", "Add another cover");
  await user.choose("Who covers?", `${colleague.name} (Social worker, north)`);
  await user.main.getByLabel("First day of the cover").fill("2026-08-03");
  await user.main.getByLabel("Last day of the cover").fill("2026-08-14");
  assert.equal(await user.save("Save the cover"), "The cover is arranged.");
  assert((await children()) > before, "the later cover has ended the running one");
  await user.choose("Which cover?", `Change or end the cover by ${colleague.name}, until 20 March 2026`);
  await user.main.getByLabel("End or cancel this cover now").check();
  assert.equal(await user.save("Save the cover"), "The cover has ended.");
  assert.equal(await children(), before);
  assert.match(await user.main.getByRole("table").innerText(), /3 August 2026\s+14 August 2026/);
  await user.leave();
});

test("what the server prints is one click away", async () => {
  const head = await stage.signIn(HEAD, "/weekly-list?list=in_care");
  const { inCare } = (await stage.call(HEAD, "GET", "/weekly-figures")).counts;
  const { name, content } = await head.download("Download this list (Excel)");
  assert(inCare > 200, "the list has one page");
  assert.deepEqual(
    [name, partOf(content, "xl/worksheets/sheet1.xml").match(/<row /g)?.length],
    ["list-in-care.xlsx", inCare + 1],
  );
  assert.doesNotMatch(partOf(content, "xl/sharedStrings.xml"), />[^<]*([a-z]_[a-z0-9]|[{}])/, "a cell has a code");
  await head.open("/overview?team=east");
  const page = (await head.download("Download the weekly page, to print")).content.toString();
  assert.deepEqual(
    ["Breaches of the law", "<h1>[^<]*: team east</h1>", "north"].map((it) => new RegExp(it).test(page)),
    [true, true, false],
  );
  await head.follow("Reports");
  assert.match((await head.download("PDF : Panel activity")).content.toString(), /^%PDF/);
  await head.leave();
});

test("a manager gets last month's figures for the team, and gives the reason that a report asks for", async () => {
  const user = await stage.signIn(MANAGER, "/reports");
  const monthly = "Figures (CSV) : Permanence decisions of children in long-term care";
  const { name, content } = await user.download(monthly);
  assert.equal(name, "decision_indicator-north-2026-02-01-to-2026-02-28.csv");
  assert.match(content.toString(), /All children in long-term care,\d+,,north,Without sealed/);
  await inspect(user.page, "reports of a team", process.env.PICTURES && `${process.env.PICTURES}/reports-team`);

  await user.choose("Team", "The whole council");
  const last = user.main.getByLabel("Last day");
  await last.fill("2026-02-28");
  await user.main.getByRole("button", { name: monthly }).click();
  await user.main.getByText(/whole quarters of a year/).waitFor();
  await user.choose("Team", "north");
  assert.equal(await user.main.getByRole("alert").count(), 0, "the error of another question stays");
  await user.main.getByLabel("First day").pressSequentially("0102");
  await user.main.getByText("Complete the date, or clear it.").waitFor();
  assert.equal(await user.main.getByRole("button", { name: monthly }).count(), 0);
  await user.main.getByLabel("First day").fill("2026-02-01");

  await user.follow("See the children, and give the reasons");
  await user.follow(user.main.getByRole("link", { name: /^Give the reason/ }).first());
  await user.main.locator("form").getByRole("textbox").first().fill("The aunt is being assessed.");
  assert.match(await user.save("Save the fact"), /The fact is saved/);
  assert.match(await user.main.locator("[data-row]:focus").innerText(), /The aunt is being assessed/);
  await inspect(user.page, "reasons", process.env.PICTURES && `${process.env.PICTURES}/reports-reasons`);
  await user.follow(user.main.getByRole("link", { name: "Reports" }));
  const children = await user.download("Children (CSV) : Children in long-term care without a permanence decision");
  assert.match(children.content.toString(), /The aunt is being assessed/);
  await user.leave();
});

test("a screen takes at most three requests, and reads the facts once", async () => {
  const [{ caseId }] = await rowsOf(MANAGER, "list=missing_data");
  const child = `/children/${caseId}`;
  const user = await stage.signIn(MANAGER);
  const paths = [
    "/overview",
    "/weekly-list",
    "/changes",
    "/all-tasks",
    "/tasks",
    "/reports",
    "/cover",
    child,
    `${child}/task`,
    `${child}/accept`,
  ];
  for (const path of paths) {
    const requests = await requestsOf(user, () => user.open(path));
    assert(requests.length <= 3, `${path}: ${requests}`);
  }
  await user.open(`${child}/fact`);
  await user.open(child);
  const again = await requestsOf(user, () => user.open(`${child}/fact`));
  assert(again.length <= 3 && !again.some((address) => /\/(facts|codes)\?/.test(address)), `${again}`);
  await user.leave();
});
