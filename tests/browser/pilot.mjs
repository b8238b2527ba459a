// Takes the steps of docs/pilot.md on the screens, for .ci/pilot. It reads the name of a step from each line of its input, and answers
// with one line: the links, buttons and headings that it used.
// Usage: pilot.mjs ORIGIN PROVIDER DAY_OF_THE_SITTING [FOLDER_FOR_SCREENSHOTS]
// @ts-check
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createInterface } from "node:readline";
import { launchChromium } from "../../docs/examples/front-end/tests/support/tools.js";
import { User } from "../../docs/examples/front-end/tests/support/user.js";

const [origin, issuer, sittingDay, screenshots] = process.argv.slice(2);

/** The posts in Derby's rulebook, and the staff of the page who hold them. */
const MEMBERS = [
  [/^Head of service.*specialist/i, /^Rowan Ashdown/],
  [/^IRO representative/i, /^Toni Brook/],
];

const CHILD = "Robin Sample";
const REQUEST = "Permanent fostering match";
const PAPER = "An invented paper.";
const DISCUSSION = "The carer described the last year.";

const browser = await launchChromium();
/** The staff who are signed in, by their placeholder on the page. @type {Map<string, User>} */
const users = new Map();
/** @type {string[]} */
const usedNames = [];
let pictures = 0;

/** Saves a picture of each screen and of each completed form. */
class PicturedUser extends User {
  async #picture() {
    await this.page.screenshot({ path: `${screenshots}/${String(++pictures).padStart(2, "0")}.png`, fullPage: true });
  }

  /** @override */
  async settled() {
    await super.settled();
    await this.#picture();
  }

  /** @override @param {string} button */
  async save(button) {
    await this.#picture();
    return super.save(button);
  }
}

/** @param {string} person */
async function signIn(person) {
  const known = users.get(person);
  if (known) return known;
  // The proxy and the stand-in for the provider have the test's own certificate.
  const context = await browser.newContext({ ignoreHTTPSErrors: true, locale: "en-GB", timezoneId: "Europe/London" });
  context.setDefaultTimeout(120_000);
  await context.addCookies([{ name: "person", value: person, url: issuer }]);
  const user = new (screenshots ? PicturedUser : User)(await context.newPage(), { origin, issuer, council: "derby" });
  users.set(person, user);
  await load(user);
  return user;
}

/** @param {User} user */
async function load(user) {
  await user.page.goto(origin, { waitUntil: "commit" });
  await user.page.getByRole("navigation", { name: "Menu" }).waitFor();
  await user.settled();
}

/** @param {string} name */
function used(name) {
  usedNames.push(name);
  return name;
}

/** Answers a question that has radio buttons or a menu. @type {(user: User, question: string, answer: RegExp) => Promise<void>} */
async function pick(user, question, answer) {
  const field = user.main.getByRole("combobox", { name: question }).or(user.main.getByRole("group", { name: question }));
  await user.choose(question, (await field.getByText(answer).textContent()) ?? "");
}

/** @param {User} user */
async function openChild(user) {
  await user.follow(used("Find a child"));
  await user.main.getByLabel("Reference").fill("7001");
  await user.press(used("Search"));
  await user.follow(CHILD);
}

/** @param {User} user */
async function openSitting(user) {
  await user.follow(used("Sittings"));
  await user.follow(user.main.getByRole("row").getByRole("link"));
}

/** @type {(pdf: { content: Buffer }) => string} */
const textOf = ({ content }) => execFileSync("pdftotext", ["-", "-"], { input: content, encoding: "utf8" }).replace(/\s+/g, " ");

/** Each step is given the panel's administrator. @type {Record<string, (user: User) => Promise<void>>} */
const STEPS = {
  async "sign-in"(user) {
    assert.equal(await user.page.locator("h1").innerText(), used("My work"));
    assert.match(await user.page.getByRole("banner").innerText(), /Alex Reed/);
  },

  async restriction() {
    const head = await signIn("HEAD_ID");
    await head.follow(used("Access to cases"));
    await head.follow(used("Restricted and sealed cases"));
    // The second is the adopted child.
    assert.match(await head.main.innerText(), /(?=.*7012)(?=.*7100)/s);
    await head.follow("7012");
    await head.follow(used("Give access, or exclude someone"));
    await pick(head, "Member of staff", /^Kim Alder/);
    await head.main.getByLabel("Reason").fill("Oversees the child.");
    await head.save("Give access");
    await head.follow("Open the child's page");
    assert.equal(await head.page.locator("h1").innerText(), "Zoë Sample");
  },

  async "weekly-list"(user) {
    await user.follow(used("Weekly list"));
    assert.match(await user.main.innerText(), /All children \(11\).*Ash Sample.*Sam Birch, Children in Care 1/s);
    await user.follow(user.main.getByRole("link", { name: used("Missing data") }));
    await user.follow(user.main.getByRole("row", { name: "Fern Sample" }).getByRole("link", { name: /extend|extension/i }));
    assert.equal(await user.page.locator("h1").innerText(), "Enter a fact");
  },

  async "own-children"() {
    for (const [person, count] of Object.entries({ WORKER_ID: 3, MANAGER_ID: 6 })) {
      const user = await signIn(person);
      await user.follow(used("Weekly list"));
      assert.match(await user.main.innerText(), new RegExp(`All children \\(${count}\\).*Ash Sample`, "s"));
    }
  },

  async overview() {
    const manager = await signIn("MANAGER_ID");
    await manager.follow(used("Overview"));
    await manager.follow("Sam Birch");
    await manager.follow(manager.main.getByRole("row", { name: "Ash Sample" }).getByRole("link", { name: used("Agree an action") }));
    await manager.main.getByLabel("What is to be done?").fill("Ask the aunt.");
    await manager.save("Save the action");
    const worker = await signIn("WORKER_ID");
    await worker.follow(used("My work"));
    assert.match(await worker.main.innerText(), /My tasks.*Ask the aunt\.\s+For Sam Birch\s+Ash Sample/s);
  },

  async "missing-facts"(user) {
    await user.follow("Weekly list");
    await user.follow(user.main.getByRole("link", { name: used("Missing data") }));
    const { content } = await user.download(used("Download the table of missing facts (CSV)"));
    assert.match(content.toString(), /proceedingsExtendedTo/);
  },

  async members(user) {
    await user.follow(used("Panel members"));
    for (const [post, person] of MEMBERS) {
      await user.follow(user.main.getByText(used("Appoint a member")));
      await pick(user, used("Post"), post);
      await pick(user, used("Member of staff"), person);
      assert.match(await user.doubts(used("Appoint")), /their roles are not known/);
      await user.press(used("Save anyway"));
      await user.main.getByRole("link", { name: person }).waitFor();
    }
  },

  async sitting(user) {
    await user.follow(used("Sittings"));
    await user.follow(user.main.getByText(used("Schedule sittings")));
    await user.main.getByLabel(used("Date"), { exact: true }).fill(sittingDay);
    await user.main.getByLabel("Starts at").fill("09:30");
    await user.main.getByLabel("Place").fill("Room 2");
    await user.save(used("Schedule"));
  },

  async booking() {
    const user = await signIn("WORKER_ID");
    await openChild(user);
    await user.follow(user.main.getByText(used("Book a panel"), { exact: true }));
    await user.choose("What is the panel asked to consider?", REQUEST);
    await user.choose("Which carers is the request about?", "The present carers");
    await user.main.getByLabel("Name", { exact: true }).fill("Robin Heath");
    assert.equal(await user.save(used("Book")), "The child is booked.");
  },

  async papers() {
    const paper = await browser.newPage();
    await paper.setContent(PAPER);
    const buffer = await paper.pdf();
    await paper.close();
    const worker = await signIn("WORKER_ID");
    await openChild(worker);
    await worker.follow(REQUEST);
    const missing = worker.main.getByRole("row").filter({ has: worker.page.getByText("Missing", { exact: true }) });
    for (let left = await missing.count(); left > 0; left--) {
      await worker.follow(missing.getByRole("link", { name: used("Send") }));
      await worker.main.getByLabel(used("File"), { exact: true }).setInputFiles({ name: "paper.pdf", mimeType: "application/pdf", buffer });
      assert.equal(await worker.save(used("Send the paper")), "The paper and its file are saved.");
    }
    assert.match(await worker.main.innerText(), /All the required papers are in/);
  },

  async attendance(user) {
    // It is now the day of the sitting.
    await load(user);
    await openSitting(user);
    await user.follow(used("Record attendance"));
    for (const member of await user.main.getByRole("group", { name: "Members who are present" }).getByRole("checkbox").all()) await member.press("Space");
    await user.save(used("Save the attendance"));
    assert.match(await user.main.innerText(), /panel may decide/);
  },

  async decision() {
    const chair = await signIn("CHAIR_ID");
    await openSitting(chair);
    const pack = textOf(await chair.download(used("Pack (PDF)")));
    assert(pack.includes(CHILD) && pack.includes(PAPER), pack);
    await chair.follow(used("Start with the first item"));
    await chair.main.getByLabel(used("What was said")).fill(DISCUSSION);
    await chair.choose("What was decided?", "Approved");
    await chair.fillIn(sittingDay);
    assert.match(await chair.save(used("Save and next")), /the notes and the decision/);
  },

  async minutes(user) {
    await openSitting(user);
    await user.follow(used("Minutes"));
    await user.follow(user.main.getByText(used("Send the draft to the chair")));
    await user.save("Send the draft to the chair");

    const chair = await signIn("CHAIR_ID");
    await openSitting(chair);
    await chair.follow("Minutes");
    await chair.follow(used("Approve the minutes"));
    assert.equal(await chair.save(used("Approve")), "The minutes are approved.");

    await openSitting(user);
    await user.follow("Minutes");
    assert(textOf(await user.download(used("Download the minutes (PDF)"))).includes(DISCUSSION));
    await user.follow(used("Send out the minutes"));
    await user.main.getByRole("checkbox", { name: "Social worker", exact: true }).check();
    await user.save(used("Record as sent"));
  },
};

try {
  for await (const step of createInterface({ input: process.stdin })) {
    await STEPS[step](await signIn("ADMINISTRATOR_ID"));
    for (const user of users.values()) assert.deepEqual(user.faults, []);
    console.log(JSON.stringify(usedNames.splice(0)));
  }
} catch (error) {
  for (const [person, user] of users) console.error(person, await user.page.locator("body").innerText(), user.faults);
  throw error;
} finally {
  await browser.close();
}
