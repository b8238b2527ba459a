// Checks one screen: WCAG 2.2 AA as far as axe can tell, the keyboard, a width of 360 pixels, and words in place of codes.
import assert from "node:assert/strict";
import axe from "axe-core";

/** @typedef {import("playwright-core").Page} Page */

const RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
const PHONE = { width: 360, height: 740 };
/** A date has a stop for its day, month, year and calendar. */
const MAX_STOPS_IN_CONTROL = 4;

/**
 * @param {Page} page
 * @param {string} name
 * @param {string} [picture] The path of the screen's pictures, without an extension.
 */
export async function inspect(page, name, picture) {
  const wide = page.viewportSize() ?? PHONE;
  if (picture) await page.screenshot({ path: `${picture}.png`, fullPage: true });
  await page.setViewportSize(PHONE);
  if (picture) await page.screenshot({ path: `${picture}-360.png`, fullPage: true });
  assert.equal(
    await page.evaluate(() => document.documentElement.scrollWidth),
    PHONE.width,
    `${name} is too wide for a phone`,
  );
  await page.setViewportSize(wide);

  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe.source);
  /** @type {{ id: string, nodes: { html: string }[] }[]} */
  const violations = await page.evaluate(
    `axe.run({ runOnly: ${JSON.stringify(RULES)}, resultTypes: ["violations"], preload: false }).then((it) => it.violations)`,
  );
  assert.deepEqual(
    violations.map((it) => `${it.id}: ${it.nodes[0].html}`),
    [],
    `${name}: axe found violations`,
  );

  plain(await page.getByRole("main").innerText(), name);
  assert.deepEqual(await missedByTab(page), [], `${name}: the Tab key misses controls, or does not mark them`);
}

/** Returns a text for staff, which must have no code, name of a field or unwritten date. @type {(words: string, name: string) => string} */
export function plain(words, name) {
  assert.doesNotMatch(
    words,
    /\b\d{4}-\d\d-\d\d\b|\bundefined\b|\bnull\b|\[object|`|\b[a-z]+(_[a-z]|[A-Z])/,
    `${name} shows a code or an unwritten date`,
  );
  return words;
}

/** Presses Tab from the heading on, and returns the controls that did not visibly get the focus. @type {(page: Page) => Promise<string[]>} */
async function missedByTab(page) {
  const waiting = await page.evaluateHandle(() => {
    const heading = /** @type {HTMLElement} */ (document.querySelector("h1"));
    const controls = [
      ...document.querySelectorAll("main :is(a, button, input:not([type=radio]), select, textarea, summary)"),
    ];
    const left = new Set(
      controls.filter(
        (it) => it.checkVisibility() && heading.compareDocumentPosition(it) & Node.DOCUMENT_POSITION_FOLLOWING,
      ),
    );
    heading.focus();
    document.onkeyup = () => {
      const focused = /** @type {Element} */ (document.activeElement);
      const { outlineStyle, boxShadow } = getComputedStyle(focused);
      // The label of a tick box shows its focus.
      if (outlineStyle !== "none" || boxShadow !== "none" || focused.matches("[type=checkbox]")) left.delete(focused);
    };
    return left;
  });
  const size = () => waiting.evaluate((left) => left.size);
  for (
    let presses = await size(), last = Infinity;
    presses > 0 && presses < last;
    last = presses, presses = await size()
  ) {
    const radioGroups = await page.locator("fieldset:has([type=radio])").count();
    for (let press = 0; press < presses + radioGroups + MAX_STOPS_IN_CONTROL; press++) await page.keyboard.press("Tab");
  }
  return waiting.evaluate((left) => [...left].map((it) => it.outerHTML.slice(0, 120)));
}
