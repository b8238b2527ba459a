// The councils' own forms show words, and a list of fixed choices is a group of tick boxes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startStage } from "./support/stage.js";

const ROLE = "panel_administrator";

test("no form of Dudley shows a code", async (context) => {
  const { call, signIn, stop } = await startStage("dudley");
  context.after(stop);
  const [{ id }] = (await call(ROLE, "GET", "/cases?status=open")).items;
  const user = await signIn(ROLE, `/children/${id}/form`);
  let lists = 0;
  for (const { code, title } of (await call(ROLE, "GET", "/forms?about=case")).items) {
    await user.choose("Which form?", title);
    const form = user.main.locator("form");
    const { properties } = (await call(ROLE, "GET", `/forms/${code}`)).schema;
    for (const [name, { items }] of Object.entries(properties)) {
      const choices = items?.enum ?? items?.oneOf;
      if (!choices) continue;
      assert.equal(
        await form.locator(`[id="field.${name}"] [type=checkbox]`).count(),
        choices.length,
        `${title}: ${name}`,
      );
      lists++;
    }
    for (const add of await form.getByRole("button", { name: /^Add/ }).all()) await add.press("Enter");
    assert.doesNotMatch(await form.innerText(), /[a-z]-\d+\b|\b[a-z]+(_[a-z]|[A-Z])/, title);
  }
  assert(lists > 0);
  await user.leave();
});
