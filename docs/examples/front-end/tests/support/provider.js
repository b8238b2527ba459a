// An OpenID provider on loopback for staff, made with the package `oidc-provider`. Each user's name is their role.
import { generateKeyPairSync, sign } from "node:crypto";
import { text } from "node:stream/consumers";
// @ts-expect-error The package has no types.
import OpenIdProvider from "oidc-provider";
import { listen } from "./tools.js";

const HOUR = 3600;

export const CLIENT_ID = "front-end";

/** The package's own pages load a font from a third party. @type {(content: string) => string} */
const page = (content) => `<!doctype html><title>Provider</title><link rel="icon" href="data:,">${content}`;

/**
 * @typedef {object} Provider
 * @property {string} issuer
 * @property {string[]} grants The type of each grant for which it has issued tokens.
 * @property {string} [hint] The `login_hint` of the last sign-in.
 * @property {boolean} refreshes Whether it accepts refresh tokens.
 * @property {string} [renewsAs] The user whom the ID token of a renewal names, if that is the wrong one.
 * @property {number} backdatesSeconds How long ago a user who logs in seems to have done so.
 * @property {"with auth_time" | "without auth_time"} [ignoresPrompt] Whether it ignores `prompt`, as Entra ID may.
 * @property {{ status: number, type: string, body: string }} [outage] Its response to each request for tokens.
 */

/** The settings of a provider that works well. */
export const HEALTHY = {
  refreshes: true,
  renewsAs: undefined,
  backdatesSeconds: 0,
  ignoresPrompt: undefined,
  outage: undefined,
};

/**
 * The provider refuses a request without PKCE.
 * @param {string} site The origin of the front end.
 * @param {Record<string, string>} [sandboxTokens] A sandbox accepts only its own access tokens, so the provider hands these out.
 * @returns {Promise<Provider>}
 */
export async function startProvider(site, sandboxTokens) {
  const { server, origin: issuer } = await listen();
  /** @type {Provider} */
  const state = { issuer, grants: [], ...HEALTHY };
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const key = privateKey.export({ format: "jwk" });
  /** The time of each user's latest login. @type {Map<string, number>} */
  const logins = new Map();
  const provider = new OpenIdProvider(issuer, {
    jwks: { keys: [{ ...key, kid: "test-1", use: "sig", alg: "RS256" }] },
    cookies: { keys: ["only-for-tests"] },
    clients: [
      {
        client_id: CLIENT_ID,
        token_endpoint_auth_method: "none",
        grant_types: ["authorization_code", "refresh_token"],
        redirect_uris: [`${site}/signed-in`],
        post_logout_redirect_uris: [`${site}/signed-out`],
      },
    ],
    pkce: { required: () => true },
    claims: { openid: ["sub"], profile: ["name", "preferred_username"] },
    conformIdTokenClaims: false,
    ttl: { AccessToken: HOUR / 6, IdToken: HOUR, RefreshToken: HOUR, Session: HOUR, Grant: HOUR, Interaction: HOUR },
    clientBasedCORS: (/** @type {unknown} */ _, /** @type {string} */ origin) => origin === site,
    issueRefreshToken: () => true,
    // Otherwise a second tab's sign-in would end the first tab's refresh token.
    expiresWithSession: () => false,
    findAccount: (/** @type {unknown} */ _, /** @type {string} */ sub) => ({
      accountId: sub,
      claims: () => ({ sub, name: "Robin Invented", preferred_username: `${sub.replaceAll("_", ".")}@example.org` }),
    }),
    extraTokenClaims: (/** @type {unknown} */ _, /** @type {{ accountId: string }} */ token) => ({
      roles: [token.accountId],
    }),
    async loadExistingGrant(/** @type {any} */ { oidc }) {
      const grant = new provider.Grant({ clientId: CLIENT_ID, accountId: oidc.session.accountId });
      grant.addOIDCScope("openid profile");
      grant.addResourceScope("urn:permanence", "access");
      await grant.save();
      return grant;
    },
    features: {
      devInteractions: { enabled: false },
      resourceIndicators: {
        defaultResource: () => "urn:permanence",
        useGrantedResource: () => true,
        getResourceServerInfo: () => ({
          scope: "access",
          audience: "permanence",
          accessTokenFormat: "jwt",
          jwt: { sign: { alg: "RS256" } },
        }),
      },
      rpInitiatedLogout: {
        logoutSource(/** @type {{ body: string }} */ context, /** @type {string} */ form) {
          context.body = page(
            `${form}<button form="op.logoutForm" name="logout" value="yes">Yes, sign me out</button>`,
          );
        },
      },
    },
  });
  provider.use(async (/** @type {any} */ context, /** @type {() => Promise<void>} */ next) => {
    if (context.path.startsWith("/interaction/")) return logIn(provider, context, state.backdatesSeconds, logins);
    if (context.path === "/token" && state.outage) {
      context.set("Access-Control-Allow-Origin", site);
      return Object.assign(context, state.outage);
    }
    if (context.path === "/auth") {
      state.hint = context.query.login_hint;
      const { prompt: _, ...query } = context.query;
      // The package sends auth_time only if the request has prompt=login or max_age.
      if (state.ignoresPrompt)
        context.query = { ...query, ...(state.ignoresPrompt === "with auth_time" && { max_age: 24 * HOUR }) };
    }
    await next();
    if (context.path !== "/token" || !context.body?.access_token) return;
    const type = context.oidc.params.grant_type;
    if (type === "refresh_token" && !state.refreshes)
      return Object.assign(context, { status: 400, body: { error: "invalid_grant" } });
    state.grants.push(type);
    const { accountId } = context.oidc.account;
    if (sandboxTokens) context.body.access_token = sandboxTokens[accountId];
    if (type !== "refresh_token") return;
    // Like Keycloak, it sends an ID token at a renewal, with the time of the latest login in any tab.
    const iat = Math.floor(Date.now() / 1000);
    const claims = {
      iss: issuer,
      aud: CLIENT_ID,
      sub: state.renewsAs ?? accountId,
      iat,
      exp: iat + HOUR,
      auth_time: logins.get(accountId),
    };
    const content = [{ alg: "RS256", kid: "test-1" }, claims]
      .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
      .join(".");
    context.body.id_token = `${content}.${sign("sha256", Buffer.from(content), privateKey).toString("base64url")}`;
  });
  server.on("request", provider.callback());
  return state;
}

/** @type {(provider: any, context: any, secondsAgo: number, logins: Map<string, number>) => Promise<void>} */
async function logIn(provider, context, secondsAgo, logins) {
  if (context.method === "GET") {
    context.body = page('<form method="post"><label>User <input name="user"></label><button>Log in</button></form>');
    return;
  }
  const accountId = new URLSearchParams(await text(context.req)).get("user") ?? "";
  const login = { accountId, ts: Math.floor(Date.now() / 1000) - secondsAgo };
  logins.set(accountId, login.ts);
  context.status = 303;
  context.redirect(await provider.interactionResult(context.req, context.res, { login }));
}
