// A head of service and a manager read, print and download the trend.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, test } from "node:test";
import { inspect } from "./support/inspect.js";
import { startStage } from "./support/stage.js";

const stage = await startStage("bradford", "--england");
after(() => stage.stop());

/** @type {(user: import("./support/user.js").User, label: string) => import("playwright-core").Locator} */
const chartOf = (user, label) =>
  user.main.getByRole("listitem").filter({ has: user.page.getByRole("heading", { name: label, exact: true }) });

test("the overview leads to charts that print on one side, and to their table", async () => {
  const { measures } = await stage.call("head_of_service", "GET", "/trend");
  const user = await stage.signIn("head_of_service");
  await user.follow("See the trend over three years");
  await inspect(user.page, "the trend");
  assert.equal(await user.main.locator("svg").count(), measures.length);
  // The sandbox's data ends during February.
  const [{ latest, yearBefore }] = measures;
  const change = Math.abs(latest.value - yearBefore.value);
  assert.match(
    await chartOf(user, "Children in care").innerText(),
    new RegExp(`${latest.value} Jan 2026\\s+(${change} (more|fewer) than|As) a year before`),
  );

  const pages = execFileSync("pdftotext", ["-", "-"], { input: await user.page.pdf({ preferCSSPageSize: true }) });
  const printed = pages.toString();
  assert.equal(printed.split("\f").length - 1, 1, printed);
  assert.doesNotMatch(await chartOf(user, "Children in care").innerText(), /Better|Worse/);
  assert.match(printed, /Is drift falling\?[^]*Reviews in time/);
  assert.doesNotMatch(printed, /Sign out|Download/);

  await user.main.getByText("The figures of each month, as tables").click();
  assert.equal(await user.main.getByRole("table").first().getByRole("row").count(), 37);
  const { name, content } = await user.download("Download the table (CSV)");
  assert.equal(name, "trend-2026-03-02.csv");
  assert.match(content.toString(), new RegExp(`\n2026-01-31,The whole council,${latest.value},`));
  await user.leave();
});

test("a manager gets their own team, and is told what it omits", async () => {
  const user = await stage.signIn("team_manager");
  await user.follow("See the trend over three years");
  assert.match(await user.main.innerText(), /Team: north[^]*omits sealed and restricted cases/);
  assert.match(await chartOf(user, "Placed for adoption").innerText(), /Not known/);
  await user.follow("See the whole council");
  assert.match(await user.main.innerText(), /all teams[^]*rounded up to a multiple of 5/);
  await user.leave();
});
