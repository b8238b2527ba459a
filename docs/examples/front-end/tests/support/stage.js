// A sandbox, a provider, the example's production build and a browser.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { HEALTHY, startProvider } from "./provider.js";
import { serveSite } from "./site.js";
import { launchChromium, listen, onPath } from "./tools.js";
import { User } from "./user.js";

/**
 * @param {string} policy A council's code, or a rulebook's file.
 * @param {string[]} options More options of the sandbox.
 */
export async function startStage(policy, ...options) {
  const choice = policy.endsWith(".yaml") ? ["--rulebook", resolve(policy)] : ["--council", policy];
  const folder = mkdtempSync(join(tmpdir(), "front-end-"));
  const sandbox = spawn(onPath("permanence"), ["sandbox", "--port", "0", ...choice, ...options], {
    cwd: folder,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = once(sandbox, "exit");
  process.on("exit", () => sandbox.kill());
  for await (const line of createInterface({ input: sandbox.stdout })) if (line.includes("Ctrl-C")) break;
  /** @type {{ url: string, api: string, council: string, tokens: Record<string, string> }} */
  const { url, api, council, tokens } = JSON.parse(readFileSync(join(folder, "sandbox.json"), "utf8"));
  const { server, origin } = await listen();
  const provider = await startProvider(origin, tokens);
  serveSite(server, { url, council, issuer: provider.issuer });
  const site = { origin, issuer: provider.issuer, council };
  const browser = await launchChromium();

  /** @type {(address: string, init: RequestInit) => Promise<any>} */
  async function send(address, init) {
    const response = await fetch(address, {
      ...init,
      headers: { "Content-Type": "application/json", ...init.headers },
    });
    const answer = await response.json();
    assert(response.ok, `${init.method} ${address}: ${JSON.stringify(answer)}`);
    return answer;
  }

  return {
    url,
    browser,
    provider,
    /** Sends a request to the API, without the browser. @type {(role: string, method: string, path: string, body?: object) => Promise<any>} */
    call: (role, method, path, body) =>
      send(api + path, {
        method,
        body: JSON.stringify(body),
        // A new fact has no version to match.
        headers: {
          Authorization: `Bearer ${tokens[role]}`,
          ...(method !== "GET" && !path.includes("/facts/") && { "If-Match": "*" }),
        },
      }),
    description: () => send(`${url}/openapi-grouped.json`, { method: "GET" }),
    /** @type {(day: string) => Promise<void>} */
    moveClock: (day) =>
      send(`${url}/sandbox/clock`, { method: "POST", body: JSON.stringify({ to: `${day}T15:00:00Z` }) }),
    /** Opens a path below the council's in a new browser profile. @type {(role: string, path?: string) => Promise<User>} */
    signIn: (role, path) => User.signIn(browser, site, role, path),
    async reset() {
      for (const context of browser.contexts()) await context.close();
      Object.assign(provider, HEALTHY);
      await send(`${url}/sandbox/reset`, { method: "POST" });
    },
    async stop() {
      await browser.close();
      sandbox.kill();
      await ended;
      rmSync(folder, { recursive: true });
    },
  };
}
