// Takes one step of docs/pilot.md on the screens, for .ci/pilot, and prints the name of each link, button and heading that it used.
// Usage: pilot.mjs ORIGIN PROVIDER STEP DAY_OF_THE_SITTING
// @ts-check
import assert from "node:assert/strict";
import { launchChromium } from "./front-end/tools.mjs";
import { User } from "./front-end/user.mjs";

const [origin, issuer, step, sittingDay] = process.argv.slice(2);

/** The posts in Derby's rulebook, and the staff of the page who hold them. */
const MEMBERS = [
  [/^Head of service.*specialist/i, /^Rowan Ashdown/],
  [/^IRO representative/i, /^Toni Brook/],
];

/** @param {string} name */
function used(name) {
  console.log(name);
  return name;
}

/** Answers a question that has radio buttons or a menu. @type {(user: User, question: string, answer: RegExp) => Promise<void>} */
async function pick(user, question, answer) {
  const field = user.main.getByRole("combobox", { name: question }).or(user.main.getByRole("group", { name: question }));
  await user.choose(question, (await field.getByText(answer).textContent()) ?? "");
}

/** @type {Record<string, (user: User) => Promise<void>>} */
const STEPS = {
  async "sign-in"(user) {
    assert.equal(await user.page.locator("h1").innerText(), used("My work"));
    assert.match(await user.page.getByRole("banner").innerText(), /Alex Reed/);
  },

  async "weekly-list"(user) {
    await user.follow(used("Weekly list"));
    assert.match(await user.main.innerText(), /[1-9]\d children checked/);
  },

  async members(user) {
    await user.follow(used("Panel members"));
    for (const [post, person] of MEMBERS) {
      await user.follow(user.main.getByText(used("Appoint a member")));
      await pick(user, used("Post"), post);
      await pick(user, used("Member of staff"), person);
      await user.save(used("Appoint"));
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

  async booking(user) {
    await user.follow(used("Find a child"));
    await user.main.getByLabel("Reference").fill("CH-25230");
    await user.press(used("Search"));
    await user.follow("Wren Example");
    await user.follow(user.main.getByText(used("Book a panel"), { exact: true }));
    await pick(user, "What is the panel asked to consider?", /^Permanent fostering match$/);
    assert.equal(await user.save(used("Book")), "The child is booked.");
  },
};

const browser = await launchChromium();
try {
  // The proxy and the stand-in for the provider have the test's own certificate.
  const context = await browser.newContext({ ignoreHTTPSErrors: true, locale: "en-GB", timezoneId: "Europe/London" });
  context.setDefaultTimeout(120_000);
  const user = new User(await context.newPage(), { origin, issuer, council: "derby" });
  await user.page.goto(origin, { waitUntil: "commit" });
  try {
    await user.page.getByRole("navigation", { name: "Menu" }).waitFor();
    await user.settled();
    await STEPS[step](user);
  } catch (error) {
    console.error(await user.page.locator("body").innerText(), user.faults);
    throw error;
  }
  await user.leave();
} finally {
  await browser.close();
}
