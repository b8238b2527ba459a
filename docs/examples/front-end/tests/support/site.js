// Serves the production build of the example as the manual's nginx does: under the strict content security policy, with the API beside it.
import { existsSync, readFileSync } from "node:fs";
import { request as forward } from "node:http";
import { extname, join } from "node:path";
import { CLIENT_ID } from "./provider.js";
import { EXAMPLE } from "./tools.js";

const API = "/permanence";
export const BUILD = process.env.FRONT_END_BUILD ?? join(EXAMPLE, "dist");

/** @type {Record<string, string>} */
const MEDIA_TYPES = { ".css": "text/css", ".html": "text/html", ".js": "text/javascript", ".svg": "image/svg+xml" };

const POLICY = readFileSync(join(EXAMPLE, "content-security-policy.txt"), "utf8").trim();

/**
 * @param {import("node:http").Server} server
 * @param {{ url: string, council: string, issuer: string }} settings `url` is that of the API's server.
 */
export function serveSite(server, { url, council, issuer }) {
  const config = {
    api: API,
    council,
    provider: { authority: issuer, clientId: CLIENT_ID, scope: "openid profile access" },
  };
  server.on("request", (request, response) => {
    const path = new URL(request.url ?? "/", url).pathname;
    if (path.startsWith(`${API}/`)) {
      const { method, headers } = request;
      const target = url + request.url?.slice(API.length);
      const onward = forward(target, { method, headers: { ...headers, host: new URL(url).host } }, (answer) => {
        answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
      });
      request.pipe(onward.on("error", () => response.destroy()));
    } else if (path === "/config.json") {
      response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify(config));
    } else {
      const file = extname(path) && existsSync(join(BUILD, path)) ? path : "index.html";
      response.setHeader("Content-Security-Policy", POLICY.replace("https://login.microsoftonline.com", issuer));
      response.writeHead(200, { "Content-Type": MEDIA_TYPES[extname(file)] }).end(readFileSync(join(BUILD, file)));
    }
  });
}
