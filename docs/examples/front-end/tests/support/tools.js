// What the tests share: installed programs, Chromium, and servers on loopback.
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { delimiter, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";

/** The folder of the front end. */
export const EXAMPLE = fileURLToPath(new URL("../../", import.meta.url));

/** The file of a program on the PATH. @type {(name: string) => string} */
export function onPath(name) {
  const files = (process.env.PATH ?? "")
    .split(delimiter)
    .flatMap((folder) => [resolve(folder, name), resolve(folder, `${name}.exe`)]);
  const found = files.find(existsSync);
  if (!found) throw new Error(`The tests need the program "${name}" on the PATH. See README.md.`);
  return found;
}

export function launchChromium() {
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? onPath("chromium"),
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
