// One member of staff at a browser, who uses only the keyboard for links and buttons.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fillIn } from "./fill.js";
import { plain } from "./inspect.js";

/** @typedef {import("playwright-core").Browser} Browser */
/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {{ origin: string, issuer: string, council: string }} Site */

/** In CI the browser gives way to other steps. */
const STEP_TIMEOUT_MS = 120_000;

export class User {
  /** Errors in the page, violations of the content security policy, and requests to third parties. @type {string[]} */
  faults = [];
  /** The address of every request and page. @type {string[]} */
  addresses = [];

  /**
   * @param {Page} page
   * @param {Site} site
   */
  constructor(page, site) {
    this.page = page;
    this.site = site;
    this.main = page.getByRole("main");
    const context = page.context();
    context.on("weberror", (error) => this.faults.push(error.error().message));
    context.on("console", (message) => {
      if (/Content.Security.Policy/i.test(message.text())) this.faults.push(message.text());
    });
    context.on("request", (request) => {
      this.addresses.push(request.url());
      if (![site.origin, site.issuer].includes(new URL(request.url()).origin))
        this.faults.push(`a request for ${request.url()}`);
    });
    page.on("framenavigated", (frame) => this.addresses.push(frame.url()));
  }

  /** Opens the site in a new browser profile. @type {(browser: Browser, site: Site, path?: string) => Promise<User>} */
  static async arrive(browser, site, path) {
    const context = await browser.newContext({
      locale: "en-GB",
      timezoneId: "Europe/London",
      viewport: { width: 1200, height: 800 },
    });
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    const user = new User(await context.newPage(), site);
    await user.page.goto(path ? `${site.origin}/${site.council}${path}` : site.origin, { waitUntil: "commit" });
    return user;
  }

  /** @type {(browser: Browser, site: Site, role: string, path?: string) => Promise<User>} */
  static async signIn(browser, site, role, path) {
    const user = await User.arrive(browser, site, path);
    await logIn(user.page, role);
    await user.page.getByRole("navigation", { name: "Menu" }).waitFor();
    await user.settled();
    return user;
  }

  /** Ends a lock in the provider's window. @param {string} role */
  async signInAgain(role) {
    const [popup] = await Promise.all([this.page.context().waitForEvent("page"), this.press("Sign in again")]);
    await logIn(popup, role);
  }

  /** Sets the browser's clock to so many minutes from now, without any input. @param {number} minutes */
  wait(minutes) {
    return this.page.clock.setSystemTime(Date.now() + minutes * 60_000);
  }

  /** Waits until the screen has all its content. */
  async settled() {
    await this.page.waitForFunction(() => document.querySelector("h1") && !document.querySelector("[aria-busy]"));
  }

  /** Follows a link, and waits for its screen. @param {string | RegExp | Locator} link */
  async follow(link) {
    const found =
      typeof link === "string" || link instanceof RegExp
        ? this.page.getByRole("link", { name: link, exact: true })
        : link;
    await this.#toNextScreen(() => found.first().press("Enter"));
  }

  /** Opens a path below the council's, without loading the page again. @param {string} path */
  async open(path) {
    await this.#toNextScreen(() =>
      this.page.evaluate((address) => {
        history.pushState({ key: crypto.randomUUID() }, "", address);
        dispatchEvent(new PopStateEvent("popstate"));
      }, `/${this.site.council}${path}`),
    );
  }

  /** @param {() => Promise<void>} action */
  async #toNextScreen(action) {
    const heading = await this.page.locator("h1").elementHandle();
    await action();
    await this.page.waitForFunction((old) => !old?.isConnected, heading);
    await this.settled();
  }

  /** Opens a folded part of the screen. @param {string | RegExp} title */
  async unfold(title) {
    const summary = this.main.locator("summary", { hasText: title }).first();
    await summary.press("Enter");
    await summary.locator("+ div > *").first().waitFor();
    await this.settled();
  }

  /** @param {string} name */
  press(name) {
    return this.page.getByRole("button", { name, exact: true }).press("Enter");
  }

  /** Answers a question that has radio buttons or a menu. @type {(question: string, answer: string) => Promise<void>} */
  async choose(question, answer) {
    const menu = this.main.getByRole("combobox", { name: question });
    const radio = this.main.getByRole("group", { name: question }).getByRole("radio", { name: answer, exact: true });
    await menu.or(radio).waitFor();
    await ((await menu.count()) > 0 ? menu.selectOption({ label: answer }) : radio.press("Space"));
    await this.settled();
  }

  /** Answers the required questions that are still open, or all of them. @type {(today: string, all?: boolean) => Promise<void>} */
  async fillIn(today, all = false) {
    await this.page.evaluate(fillIn, { all, today });
  }

  /** Submits the form, and returns the message on the next screen. @type {(button: string) => Promise<string>} */
  async save(button) {
    const form = await this.main.locator("form").elementHandle();
    await this.main.getByRole("button", { name: button, exact: true }).press("Enter");
    await this.page.waitForFunction(
      (old) =>
        !old?.isConnected ||
        (document.querySelector(".govuk-error-summary, .doubts") && !old.querySelector("[aria-disabled=true]")),
      form,
    );
    await this.settled();
    assert.deepEqual(
      await this.page.locator(".govuk-error-summary li, .doubts").allInnerTexts(),
      [],
      `"${button}" was refused`,
    );
    plain(await this.page.locator(".govuk-notification-banner").innerText(), `The answer to "${button}"`);
    return this.page.locator(".govuk-notification-banner__heading").innerText();
  }

  /** Submits the form, and returns what it asks the user to check first. @type {(button: string) => Promise<string>} */
  async doubts(button) {
    await this.press(button);
    return plain(await this.main.locator(".doubts").innerText(), `The question after "${button}"`);
  }

  /** @type {(button: string) => Promise<{ name: string, content: Buffer }>} */
  async download(button) {
    const [file] = await Promise.all([this.page.waitForEvent("download"), this.press(button)]);
    return { name: file.suggestedFilename(), content: readFileSync(await file.path()) };
  }

  /** Closes the browser, and fails if anything went wrong in it. */
  async leave() {
    await this.page.context().close();
    assert.deepEqual(this.faults, []);
  }
}

/** Fills in the provider's page. @type {(page: Page, role: string) => Promise<void>} */
export async function logIn(page, role) {
  await page.getByLabel("User", { exact: true }).fill(role);
  await page.getByRole("button", { name: "Log in" }).click({ noWaitAfter: true });
}
