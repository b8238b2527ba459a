// Runs in the browser. Shows a schema with react-jsonschema-form and its default validator, fills in its controls and submits it.
// @ts-check

/** @typedef {{ id: string, schema: any, required?: boolean }} Field */

/** forms.mjs bundles them, because the packages of the checks are not beside this file. */
const { createElement, flushSync, createRoot, Form, getDefaultRegistry, validator } = Reflect.get(window, "libraries");

/** The settings that docs/front-ends.md recommends. */
const SETTINGS = {
  noHtml5Validate: true,
  experimental_defaultFormStateBehavior: { constAsDefaults: "never", arrayMinItems: { populate: "requiredOnly" } },
};

/** One of them fits each pattern of the councils' forms. */
const TEXTS = ["Rowan Invented", "social_worker", "10:00", "2026-04", "1", "A"];

/** The fields that the library has shown, in order. @type {Map<string, Field>} */
const fields = new Map();
const { FieldTemplate } = getDefaultRegistry().templates;
const templates = {
  FieldTemplate: (/** @type {Field} */ field) => {
    fields.set(field.id, field);
    return createElement(FieldTemplate, field);
  },
};

/** Lets React apply a change. @type {() => Promise<unknown>} */
const settled = () =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = resolve;
    port2.postMessage(null);
  });

/**
 * @param {Field} field
 * @param {boolean} all
 * @param {string} today
 */
async function fill({ id, schema }, all, today) {
  const control = document.getElementById(id);
  if (control instanceof HTMLSelectElement) {
    if (control.value !== "") return;
    const options = Array.from(control.options).filter((it) => it.value !== "");
    for (const option of control.multiple ? options.slice(0, schema.maxItems) : options.slice(0, 1)) option.selected = true;
    control.dispatchEvent(new Event("change", { bubbles: true }));
  } else if (control instanceof HTMLInputElement && control.type === "checkbox") {
    if (/(Names?|Signature|Reasons?)$/.test(id)) throw new Error(`${id} asks for a text with a tick box`);
    if (!control.checked) control.click();
    await settled();
    // A required question must accept a no.
    if (!all && schema.const !== true) control.click();
  } else if (control instanceof HTMLInputElement) {
    if (id.includes(".sentTo.")) throw new Error(`${id} has no choices`);
    if (control.value !== "") return;
    /** @type {Record<string, string>} */
    const byType = { date: today, "datetime-local": `${today}T09:00`, email: "rowan@example.org", number: `${schema.minimum ?? 1}` };
    const text = TEXTS.find((it) => new RegExp(schema.pattern ?? "").test(it) && it.length <= (schema.maxLength ?? Infinity));
    const value = byType[schema.type === "number" ? "number" : control.type] ?? schema.examples?.[0] ?? text;
    // React ignores a value that is set on the element itself.
    Reflect.set(HTMLInputElement.prototype, "value", value, control);
    control.dispatchEvent(new Event("input", { bubbles: true }));
  } else if (!fields.has(`${id}.0`)) {
    document.getElementById(`${id}__add`)?.click();
  }
}

/**
 * Returns what the form submits with all its fields and the library's defaults, or with only the required ones and our settings.
 * @param {{ schema: object, all: boolean, today: string }} request
 * @returns {Promise<object>}
 */
async function submitted({ schema, all, today }) {
  const root = createRoot(document.body);
  /** @type {{ formData?: object, errors?: { stack: string }[] }} */
  const result = {};
  const onSubmit = (/** @type {{ formData?: object }} */ { formData }) => (result.formData = formData ?? {});
  const onError = (/** @type {{ stack: string }[]} */ errors) => (result.errors = errors);
  fields.clear();
  try {
    flushSync(() => root.render(createElement(Form, { schema, validator, templates, idSeparator: ".", onSubmit, onError, ...(!all && SETTINGS) })));
    // The loop also reaches the fields that a button adds.
    for (const field of fields.values()) {
      if (all || field.required || "minProperties" in schema) await fill(field, all, today);
      await settled();
    }
    const unsupported = document.querySelector(".unsupported-field, input:invalid:not([type=checkbox]), select:invalid");
    if (unsupported) throw new Error(`cannot be filled in: ${unsupported.outerHTML.slice(0, 300)}`);
    flushSync(() => document.querySelector("form")?.requestSubmit());
    await settled();
    if (!result.formData) throw new Error(`not submitted: ${result.errors?.map((it) => it.stack).join("; ")}`);
    return result.formData;
  } finally {
    root.unmount();
  }
}

Object.assign(window, { submitted });
