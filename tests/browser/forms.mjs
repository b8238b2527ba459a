// Submits the forms of every council with the example front end's form in Chromium, and sends the results to a server.
// Each form is filled in twice: only its required fields, and all of them. Usage: forms.mjs PROGRAM
// @ts-check
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { fillIn } from "../../docs/examples/front-end/tests/support/fill.js";
import { EXAMPLE, launchChromium } from "../../docs/examples/front-end/tests/support/tools.js";

// The packages of the checks are in the working directory, not beside this file.
const fromChecks = createRequire(`${process.cwd()}/`);
const program = process.argv[2];
const COUNCILS = ["bradford", "derby", "dudley", "east-riding", "somerset"];
const [BOOKED_ON, TODAY] = ["2026-03-02", "2026-04-30"];
/** Shows a schema in the example's form, which has no server here. */
const SHOW = `
  import { useState } from "react";
  import { flushSync } from "react-dom";
  import { createRoot } from "react-dom/client";
  import { defaultsOf, simplest } from "./src/forms/schema";
  import { SchemaForm } from "./src/forms/SchemaForm";

  function Form({ schema }) {
    const [values, setValues] = useState(defaultsOf(schema));
    const onSubmit = (answers) => deliver(answers);
    return <SchemaForm {...{ schema, values, onSubmit }} errors={[]} onChange={setValues}><button>Submit</button></SchemaForm>;
  }
  const root = createRoot(document.body);
  window.simplest = simplest;
  let shown = 0;
  let deliver;
  window.show = (schema) => flushSync(() => root.render(<Form key={++shown} schema={schema} />));
  window.submit = () => new Promise((resolve) => {
    deliver = resolve;
    document.querySelector("form").requestSubmit();
  });`;
/** The example leaves validation to the server. Other clients use this validator, so it must accept the answers too. */
const validator = fromChecks("@rjsf/validator-ajv8").default;
const folder = mkdtempSync(join(tmpdir(), "forms-"));
const env = {
  PERMANENCE__MODE: "development",
  PERMANENCE__SERVER__PORT: "0",
  PERMANENCE__JOBS__RUN_EVERY_MINUTES: "0",
  PERMANENCE__PLUGINS__FOLDER: dirname(program),
};

/** @type {(...words: string[]) => string} */
const run = (...words) => execFileSync(program, words, { cwd: folder, env, encoding: "utf8", stdio: "pipe" }).trim();

/** What the browser has submitted, by schema. @type {Map<string, object>} */
const results = new Map();
/** The number of accepted requests, by kind of form. @type {Record<string, number>} */
const accepted = {};
/** @type {Set<string>} */
const faults = new Set();
let address = "";

/** @type {(forms: { operation: string, schema: any }[], operation: string) => any} */
const formOf = (forms, operation) => forms.find((it) => it.operation === operation)?.schema;

/**
 * Returns what the form submits with all its fields, or with only the required ones.
 * @type {(schema: object, all: boolean, today: string) => Promise<object>}
 */
async function submitted(schema, all, today) {
  await page.evaluate(`show(${JSON.stringify(schema)})`);
  await page.evaluate(fillIn, { all: all || "minProperties" in schema, today });
  const labels = await page.locator("label, legend, select option").allTextContents();
  const code = labels.find((it) => /^([a-z]+[_A-Z]\w*)?( \(optional\))?$/.test(it));
  assert(code === undefined, `the label "${code}" is a code, or empty`);
  /** @type {object} */
  const answers = await page.evaluate("submit()");
  const { errors } = validator.validateFormData(answers, schema);
  assert(errors.length === 0, `not valid: ${errors.map((/** @type {{ stack: string }} */ it) => it.stack).join("; ")}`);
  return answers;
}

/** The panel administrator of one council. */
class Desk {
  /** @type {{ panel: any, id: string }[]} */
  sittings = [];
  /** @type {{ id: string, outcome: string, all: boolean }[]} */
  bookings = [];
  children = 0;

  /** @param {string} council */
  constructor(council) {
    this.council = council;
    this.token = run("token", "--council", council, "--role", "panel_administrator");
  }

  /** @type {(path: string, body?: object, etag?: string, method?: string) => Promise<any>} */
  async call(path, body, etag, method = body ? "POST" : "GET") {
    const headers = { Authorization: `Bearer ${this.token}`, "Content-Type": "application/json", ...(etag && { "If-Match": etag }) };
    const response = await fetch(`${address}/v1/councils/${this.council}${path}`, { method, headers, body: JSON.stringify(body) });
    const answer = await response.json();
    assert(response.ok, `${method} ${path.split("/").at(-1)}: ${JSON.stringify(answer.errors ?? answer.detail)}`);
    return answer;
  }

  /** @type {(path: string, cursor?: string) => Promise<any[]>} */
  async list(path, cursor) {
    const { items, nextCursor } = await this.call(`${path}${path.includes("?") ? "&" : "?"}limit=200${cursor ? `&cursor=${cursor}` : ""}`);
    return nextCursor ? [...items, ...(await this.list(path, nextCursor))] : items;
  }

  /** @type {(kind: string, name: string, schema: object, all: boolean, send: (body: object) => Promise<unknown>, today?: string) => Promise<void>} */
  async submit(kind, name, schema, all, send, today = TODAY) {
    const key = JSON.stringify({ schema, all, today });
    try {
      const body = results.get(key) ?? (await submitted(schema, all, today));
      results.set(key, body);
      await send(body);
      accepted[kind] = (accepted[kind] ?? 0) + 1;
    } catch (error) {
      faults.add(`${this.council}, ${kind} ${name}, ${all ? "all" : "required"} fields: ${`${error}`.split("\n")[0]}`);
    }
  }

  /** A child without names, so that a letter has to ask for them. @type {() => Promise<string>} */
  async child() {
    return (await this.call("/cases", { reference: `CH-${++this.children}`, dateOfBirth: "2017-05-04", socialWorker: "sw-1", team: "north" })).id;
  }

  /** Books two children for each different form of an outcome, and at least one for each type of request. */
  async book() {
    const known = new Set();
    for (const panel of (await this.call("")).panels) {
      for (const requestType of panel.requestTypes) {
        const heldOn = `2026-04-${`${this.sittings.length + 7}`.padStart(2, "0")}`;
        const [{ id: sittingId }] = (await this.call("/sittings", { panel: panel.code, heldOn })).made;
        this.sittings.push({ panel, id: sittingId });
        const schema = formOf((await this.call(`/sittings/${sittingId}`)).forms, "createBooking");
        schema.properties.caseId.default = await this.child();
        schema.properties.requestType.default = requestType;
        await this.submit("booking", requestType, schema, false, async (body) => {
          const { id, etag } = await this.call("/bookings", body);
          await this.call(`/bookings/${id}/withdrawal`, { reason: "It only tried the form." }, etag);
        }, BOOKED_ON);
        const { outcomes } = await this.call("/evaluations/decision", { facts: { requestType } });
        for (const { code, schema, favourable } of outcomes) {
          const isNew = !known.has(JSON.stringify(schema));
          known.add(JSON.stringify(schema));
          for (const all of isNew ? [false, true] : favourable ? [true] : []) {
            const { booking, checklist } = await this.call("/bookings", { caseId: await this.child(), sittingId, requestType, requestedBy: "social_worker" });
            this.bookings.push({ id: booking.id, outcome: code, all });
            for (const { document, schema } of checklist) {
              await this.submit("paper", document, schema, all, (body) => this.call(`/bookings/${booking.id}/papers`, body), BOOKED_ON);
            }
          }
        }
      }
    }
  }

  async decide() {
    for (const { panel, id } of this.sittings) {
      const present = panel.posts.map((/** @type {string} */ role) => ({ role, capacity: "member" }));
      const record = (/** @type {object} */ body) => this.call(`/sittings/${id}/attendance`, body, "*", "PUT");
      const { forms } = await record({ present, chair: panel.chair[0] });
      await this.submit("attendance", panel.code, formOf(forms, "recordAttendance"), false, record);
    }
    for (const { id, outcome, all } of this.bookings) {
      const { outcomes, booking, forms } = await this.call(`/bookings/${id}`);
      const form = outcomes.find((/** @type {any} */ it) => it.code === outcome);
      assert(form, `${this.council}: ${booking.requestType} is ${booking.status}, and has no form for ${outcome}`);
      if (form.recommendationFirst) {
        const send = (/** @type {object} */ body) => this.call(`/bookings/${id}/recommendation`, { ...body, outcome }, booking.etag);
        await this.submit("recommendation", outcome, formOf(forms, "recordRecommendation"), all, send);
      }
      await this.submit("outcome", `${outcome} of ${booking.requestType}`, form.schema, all, (body) => this.call(`/bookings/${id}/decision`, body, "*"));
    }
  }

  /** Submits the council's own forms, and those of its trackers. */
  async report() {
    for (const all of [false, true]) {
      const child = `/cases/${await this.child()}`;
      for (const { code, about } of await this.list("/forms")) {
        const { schema } = await this.call(`/forms/${code}`);
        await this.submit("form", code, schema, all, (content) => this.call(`${about === "case" ? child : ""}/form-submissions`, { form: code, content }));
      }
      for (const { tracker, section, lead, schema } of await this.list("/tracker-sections")) {
        const path = `/cases/${await this.child()}/tracker-entries`;
        await this.submit("tracker", tracker, schema, all, (content) => this.call(path, { tracker, section, lead: lead[0], content }));
      }
    }
  }

  /** Enters each fact that is neither in a record nor worked out by the rules. */
  async enterFacts() {
    const path = `/cases/${await this.child()}/facts`;
    const known = new Set();
    for (const { name, schema, recordedIn } of await this.list("/facts")) {
      // One fact of each shape is enough.
      const shape = JSON.stringify(schema);
      if (recordedIn.length > 0 || known.has(shape)) continue;
      const refusal = await this.call(`${path}/${name}`, { value: null }, undefined, "PUT").then(() => "", String);
      if (refusal.includes("derived_fact")) continue;
      known.add(shape);
      const value = await page.evaluate(`simplest(${shape})`);
      const form = { type: "object", properties: { value }, required: ["value"] };
      await this.submit("fact", name, form, true, (body) => this.call(`${path}/${name}`, body, "*", "PUT"));
    }
  }

  /** Approves the minutes, and completes two tasks with each code and form. */
  async complete() {
    /** @type {Map<string, number>} */
    const counts = new Map();
    const completeOffered = async () => {
      for (const { followUp, schema } of await this.list("/tasks?status=open")) {
        const { id, kind, code, operations } = followUp;
        const key = JSON.stringify([code, schema]);
        const count = counts.get(key) ?? 0;
        if (count === 2 || !operations.includes("completeTask")) continue;
        // One task can complete another.
        const { etag, status } = await this.call(`/follow-ups/${id}`);
        if (!["open", "overdue"].includes(status)) continue;
        counts.set(key, count + 1);
        await this.submit(kind, code, schema, count === 0, (body) => this.call(`/follow-ups/${id}/completion`, body, etag));
      }
    };
    // The form of a drafted letter must keep what the draft has.
    for (const { followUp, schema } of (await this.list("/tasks?kind=letter")).slice(0, 1)) {
      const facts = schema.properties.facts.properties.addresseeNames && { addresseeNames: ["Kit Invented", "Jo Invented"] };
      if (facts) {
        const ticked = { facts: { addresseeNames: true, childName: "Wren Invented", panelChairName: "Robin Invented" } };
        await assert.rejects(this.call(`/follow-ups/${followUp.id}/completion`, ticked, followUp.etag), /Missing: addressee names/);
      }
      await this.call(`/letters/${followUp.id}/draft`, { facts, text: "Thank you for coming." }, followUp.etag, "PUT");
    }
    await completeOffered();
    for (const { id } of this.sittings) {
      const { minutes } = await this.call(`/sittings/${id}/minutes`, {});
      await this.call(`/minutes/${minutes.id}/approval`, { onBehalfOf: "Robin Invented" }, minutes.etag);
    }
    await completeOffered();
  }
}

/**
 * Does some work while the server runs on a day.
 * @param {string} day
 * @param {() => Promise<void>} work
 */
async function on(day, work) {
  const server = spawn(program, ["serve"], { cwd: folder, env: { ...env, PERMANENCE__CLOCK__FIXED: `${day}T15:00:00Z` } });
  const ended = once(server, "close");
  try {
    address = await new Promise((resolve, reject) => {
      let last = "";
      for (const input of [server.stdout, server.stderr]) {
        createInterface({ input }).on("line", (line) => {
          const found = (last = line).match(/127\.0\.0\.1:[1-9]\d+/);
          if (found) resolve(`http://${found[0]}`);
        });
      }
      ended.then(() => reject(new Error(`the server did not start: ${last}`)));
    });
    await work();
  } finally {
    server.kill("SIGKILL");
    await ended;
  }
}

const browser = await launchChromium();
const page = await browser.newPage({ timezoneId: "Europe/London" });
try {
  const { outputFiles } = fromChecks("esbuild").buildSync({
    stdin: { contents: SHOW, loader: "jsx", resolveDir: EXAMPLE },
    jsx: "automatic",
    bundle: true,
    minify: true,
    write: false,
  });
  page.on("pageerror", (/** @type {Error} */ error) => faults.add(`in the page: ${error.message}`));
  await page.addScriptTag({ content: outputFiles[0].text });
  run("migrate");
  const desks = COUNCILS.map((it) => new Desk(it));
  await on(BOOKED_ON, async () => {
    for (const desk of desks) await desk.book();
  });
  await on(TODAY, async () => {
    for (const desk of desks) {
      await desk.decide();
      await desk.report();
      await desk.enterFacts();
      await desk.complete();
    }
  });
  console.log(`The browser submitted ${results.size} forms. The server accepted:`, accepted);
  assert.equal(faults.size, 0, "some forms failed");
  assert.deepEqual(Object.keys(accepted).sort(), ["action", "attendance", "booking", "distribution", "fact", "form", "letter", "notice", "outcome", "paper", "recommendation", "record", "tracker"]);
} finally {
  for (const fault of faults) console.error(fault);
  await browser.close();
  rmSync(folder, { recursive: true });
}
