// Serves a build as the manual's nginx does: under the strict content security policy, with the API beside it.
import { existsSync, readFileSync } from "node:fs";
import { request as send } from "node:http";
import { extname, join } from "node:path";
import { CLIENT_ID } from "./provider.js";
import { EXAMPLE } from "./tools.js";

/** @typedef {import("node:http").IncomingMessage} Request */
/** @typedef {import("node:http").ServerResponse} Response */

const API = "/permanence";
export const BUILD = process.env.FRONT_END_BUILD ?? join(EXAMPLE, "dist");
export const STATEMENT = "https://www.example.org/accessibility";

/** @type {Record<string, string>} */
const MEDIA_TYPES = { ".css": "text/css", ".html": "text/html", ".js": "text/javascript", ".svg": "image/svg+xml" };

const POLICY = readFileSync(join(EXAMPLE, "content-security-policy.txt"), "utf8").trim();
const PROVIDER_IN_POLICY = /https:\/\/[^ ;]+/;

/**
 * @param {import("node:http").Server} server
 * @param {{ url: string, council: string, issuer: string }} settings `url` is that of the API's server.
 */
export function serveSite(server, { url, council, issuer }) {
  const provider = { authority: issuer, clientId: CLIENT_ID, scope: "openid profile access" };
  const config = { api: API, council, provider, accessibilityStatement: STATEMENT };
  server.on("request", (request, response) => {
    const path = new URL(request.url ?? "/", url).pathname;
    if (path.startsWith(`${API}/`)) forward(request, response, url + request.url?.slice(API.length));
    else if (path === "/config.json")
      response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify(config));
    else sendFile(response, BUILD, path, issuer);
  });
}

/** @type {(request: Request, response: Response, target: string) => void} */
function forward(request, response, target) {
  const headers = { ...request.headers, host: new URL(target).host };
  const onward = send(target, { method: request.method, headers }, (answer) => {
    answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
  });
  request.pipe(onward.on("error", () => response.destroy()));
}

/** @type {(response: Response, build: string, path: string, issuer: string) => void} */
function sendFile(response, build, path, issuer) {
  const file = extname(path) && existsSync(join(build, path)) ? path : "index.html";
  response.setHeader("Content-Security-Policy", POLICY.replace(PROVIDER_IN_POLICY, issuer));
  response.writeHead(200, { "Content-Type": MEDIA_TYPES[extname(file)] }).end(readFileSync(join(build, file)));
}
