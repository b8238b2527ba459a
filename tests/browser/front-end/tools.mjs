// What the browser tests share: the packages of the checks, Chromium, and servers on loopback.
// @ts-check
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

/** The packages of the checks are in the working directory, not beside this file. */
export const fromChecks = createRequire(`${process.cwd()}/`);

/** The folder of the example front end. */
export const EXAMPLE = fileURLToPath(new URL("../../../docs/examples/front-end/", import.meta.url));

/** @returns {Promise<import("playwright-core").Browser>} */
export function launchChromium() {
  return fromChecks("playwright-core").chromium.launch({
    executablePath: execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim(),
    args: ["--disable-gpu", "--disable-quic"],
  });
}

/** @returns {Promise<{ server: import("node:http").Server, origin: string }>} */
export async function listen() {
  const server = createServer().listen(0, "127.0.0.1").unref();
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { server, origin: `http://127.0.0.1:${port}` };
}
