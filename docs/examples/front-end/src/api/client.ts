// The typed client. It adds the token to each request, renews the token, and throws a Refusal for an error.
import createClient from "openapi-fetch";
import { lock } from "../session/lock";
import { session } from "../session/session";
import { Refusal } from "./refusal";
import type { paths } from "./schema";
import type { Client, CouncilPaths, ListPage } from "./types";

const REQUEST_TIMEOUT_MS = 120_000;
const serverUrl = (session.config.api ?? "").replace(/\/$/, "");

export const councilUrl = `${serverUrl}/v1/councils/${session.config.council}`;
export const server = createClient<paths>({ baseUrl: serverUrl, fetch: send }) as Client<paths>;
export const api = createClient<CouncilPaths>({ baseUrl: councilUrl, fetch: send }) as Client<CouncilPaths>;

/** The body of a response. */
export async function body<Body>(call: Promise<{ data?: Body }>): Promise<Body> {
  return (await call).data as Body;
}

/** The items on all pages of a list. */
export async function all<Item>(
  page: (query: { cursor?: string; limit: number }) => Promise<{ data?: ListPage<Item> }>,
  cursor?: string,
): Promise<Item[]> {
  const { items, nextCursor } = await body(page({ cursor, limit: 200 }));
  return nextCursor ? [...items, ...(await all(page, nextCursor))] : items;
}

function send(request: Request): Promise<Response> {
  return withToken((authorization) => {
    const copy = request.clone();
    copy.headers.set("Authorization", authorization);
    return fetch(copy, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
  });
}

/** Sends a request, and repeats it once with a new token if the server refuses the first. */
export async function withToken(attempt: (authorization: string) => Promise<Response>): Promise<Response> {
  let response: Response;
  try {
    response = await attempt(`Bearer ${(await session.token()) ?? (await newToken())}`);
    if (response.status === 401) response = await attempt(`Bearer ${await newToken()}`);
  } catch {
    throw new Refusal(0);
  }
  if (response.ok) return response;
  // An error of the proxy is not JSON.
  throw new Refusal(response.status, await response.json().catch(() => ({})));
}

async function newToken(): Promise<string | undefined> {
  return (await session.renew()) ?? lock().then(() => session.token());
}
