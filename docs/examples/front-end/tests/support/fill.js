/**
 * Runs in the browser, so it uses nothing outside itself. Answers the required questions of the example's form, or all of them.
 * @param {{ all: boolean, today: string }} request
 */
export async function fillIn({ all, today }) {
  /** One of them fits each pattern of the councils' forms. */
  const TEXTS = ["Rowan", "social_worker", "10:00", "2026-04", "1", "A"];

  /** Lets React apply a change. @type {() => Promise<unknown>} */
  const settled = () =>
    new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = resolve;
      port2.postMessage(null);
    });

  /** React ignores a value that is set on the element itself. @type {(control: HTMLElement, value: string | undefined) => void} */
  function enter(control, value) {
    Reflect.set(Object.getPrototypeOf(control), "value", value, control);
    control.dispatchEvent(new Event(control instanceof HTMLSelectElement ? "change" : "input", { bubbles: true }));
  }

  /** @param {HTMLInputElement} input */
  function textFor(input) {
    if (input.id.includes(".sentTo.")) throw new Error(`${input.id} has no choices`);
    /** @type {Record<string, string>} */
    const byType = {
      date: today,
      "datetime-local": `${today}T09:00`,
      email: "rowan@example.org",
      number: input.min || "1",
      time: "10:00",
    };
    return byType[input.type] ?? input.list?.options[0].value ?? TEXTS.find((it) => new RegExp(input.pattern).test(it));
  }

  /** @param {HTMLFieldSetElement} group */
  async function answerGroup(group) {
    const boxes = [...document.getElementsByName(group.id)].filter((it) => it instanceof HTMLInputElement);
    if (boxes.length === 0)
      return group.querySelector(".list-item") ?? document.getElementById(`${group.id}-add`)?.click();
    if (boxes.some((it) => it.checked)) return;
    const labels = boxes.map((it) => it.labels?.[0].textContent);
    const isYesOrNo = labels[0] === "Yes" && labels[1] === "No";
    if (isYesOrNo && /(Names?|Signature|Reasons?)$/.test(group.id))
      throw new Error(`${group.id} asks for a text with yes or no`);
    // A required question must accept a no.
    if (boxes[0].type === "radio") return boxes[isYesOrNo && !all ? 1 : 0].click();
    for (const box of boxes) {
      if (!box.disabled) box.click();
      await settled();
    }
  }

  /** @param {Element} control */
  function answerField(control) {
    if (control instanceof HTMLSelectElement && control.selectedIndex === 0) enter(control, "0");
    if (control instanceof HTMLTextAreaElement && !control.value) enter(control, "Rowan Invented");
    if (!(control instanceof HTMLInputElement)) return;
    if (control.type !== "checkbox" && !control.value) enter(control, textFor(control));
    if (control.type === "checkbox" && (all || control.required) && !control.checked) control.click();
  }

  const done = new Set();
  const next = () =>
    [...document.querySelectorAll("form [id^=field]:is(input:not([name]), select, textarea, fieldset)")].find(
      (it) => !done.has(it.id),
    );
  // The loop also reaches the fields that a button adds.
  for (let control = next(); control; control = next()) {
    done.add(control.id);
    const title = control.querySelector("legend") ?? document.querySelector(`label[for="${control.id}"]`);
    if (!all && title?.textContent?.endsWith("(optional)")) continue;
    if (control instanceof HTMLFieldSetElement) await answerGroup(control);
    else answerField(control);
    await settled();
  }
  const unsupported = document.querySelector(".unsupported-field, input:invalid");
  if (unsupported) throw new Error(`cannot be filled in: ${unsupported.outerHTML.slice(0, 300)}`);
}
