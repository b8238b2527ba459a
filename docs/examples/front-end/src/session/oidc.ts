// Signs in with OpenID Connect: the authorisation code flow with PKCE. The tokens stay in memory.
import {
  ErrorResponse,
  ErrorTimeout,
  InMemoryWebStorage,
  type User,
  UserManager,
  WebStorageStateStore,
} from "oidc-client-ts";
import { outerPaths } from "../paths";
import { acceptProof, demandProof, isProofDemanded } from "./proof";
import type { Config, Session } from "./types";

const TIMEOUT_SECONDS = 30;

/** The error codes with which a provider refuses a request, such as `invalid_grant`. Any other code means that it has failed. */
const REFUSAL = /^(access|invalid|unauthorized|unsupported)_|_required$/;

/** A promise that never settles, to return while the browser is leaving this page. */
const leaving = new Promise<never>(() => undefined);

export async function start(): Promise<Session> {
  const config = await readConfig();
  const manager = new UserManager({
    authority: config.provider.authority,
    client_id: config.provider.clientId,
    scope: config.provider.scope,
    redirect_uri: `${location.origin}${outerPaths.signedIn}`,
    post_logout_redirect_uri: `${location.origin}${outerPaths.signedOut}`,
    userStore: new WebStorageStateStore({ store: new InMemoryWebStorage() }),
    automaticSilentRenew: false,
    // Otherwise the library removes `auth_time`.
    filterProtocolClaims: false,
    requestTimeoutInSeconds: TIMEOUT_SECONDS,
  });
  const user = location.pathname === outerPaths.signedOut ? null : await signIn(manager).catch(explain);
  let renewal: Promise<string | undefined> | undefined;
  /** The ID token before the last renewal, for signing out if the provider sent no new one. */
  let earlierIdToken: string | undefined;

  async function renew(): Promise<string | undefined> {
    const current = await manager.getUser();
    // Without a refresh token the library would try a hidden frame, which browsers block.
    if (!current?.refresh_token) return undefined;
    // Given the old ID token, the library refuses a new one with another `auth_time`. Some providers change that claim
    // whenever the user unlocks another tab.
    earlierIdToken = current.id_token ?? earlierIdToken;
    current.id_token = undefined;
    await manager.storeUser(current);
    try {
      // The library does not apply its own setting of the timeout to a renewal.
      const renewed = await manager.signinSilent({ silentRequestTimeoutInSeconds: TIMEOUT_SECONDS });
      if (renewed?.profile.sub === current.profile.sub) return renewed.access_token;
      await manager.removeUser();
      return undefined;
    } catch (error) {
      if (isOutage(error)) throw error;
      return undefined;
    }
  }

  async function forget(): Promise<void> {
    demandProof();
    earlierIdToken = undefined;
    await manager.removeUser();
  }

  return {
    config,
    name: user && (user.profile.name ?? user.profile.preferred_username ?? ""),
    account: user?.profile.preferred_username,
    userId: user?.profile.sub,
    async token() {
      const current = await manager.getUser();
      return current?.expired ? undefined : current?.access_token;
    },
    // A refresh token may work only once, so requests share one renewal.
    renew: () => (renewal ??= renew().finally(() => (renewal = undefined))),
    forget,
    async signInAgain() {
      const login_hint = user?.profile.preferred_username;
      const { profile } = await manager.signinPopup({ prompt: "login", login_hint, popupAbortOnClose: false });
      if (acceptProof(profile)) return profile.sub === user?.profile.sub ? "same user" : "another user";
      await manager.removeUser();
      return "unproven";
    },
    async signOut() {
      const idToken = (await manager.getUser())?.id_token ?? earlierIdToken;
      await forget();
      // The provider may be unreachable, or have no page for signing out.
      await manager.signoutRedirect({ id_token_hint: idToken }).catch(() => location.replace(outerPaths.signedOut));
    },
  };
}

async function readConfig(): Promise<Config> {
  const response = await fetch("/config.json", { cache: "no-cache" });
  const config: Partial<Config> | null = await response.json().catch(() => null);
  if (!config) throw new Error("The file config.json is missing, or is not JSON. Tell your IT service.");
  const { council, provider, idleMinutes = 1, accessibilityStatement } = config;
  const checks = {
    council,
    "provider.authority": provider?.authority,
    "provider.clientId": provider?.clientId,
    "provider.scope": provider?.scope,
    idleMinutes: idleMinutes > 0,
    accessibilityStatement: !accessibilityStatement || /^(https?:\/\/|\/)/.test(accessibilityStatement),
  };
  const wrong = Object.entries(checks).find(([, value]) => !value);
  if (wrong) throw new Error(`The file config.json has no valid "${wrong[0]}". Tell your IT service.`);
  return config as Config;
}

async function signIn(manager: UserManager): Promise<User> {
  if (location.pathname !== outerPaths.signedIn) {
    await manager.clearStaleState();
    await manager.signinRedirect({
      state: location.pathname + location.search,
      prompt: isProofDemanded() ? "login" : undefined,
      redirectMethod: "replace",
    });
    return leaving;
  }
  const answer = location.href;
  history.replaceState(null, "", outerPaths.start);
  const user = await manager.signinCallback(answer);
  // This window is the sign-in pop-up, and has passed the provider's answer to the page that opened it.
  if (!user) return leaving;
  // If the user was not asked to authenticate, drop the tokens. The first request then locks the screen.
  if (!acceptProof(user.profile)) await manager.removeUser();
  history.replaceState(null, "", location.origin + String(user.state));
  return user;
}

/** A lost connection, a timeout or a fault of the provider. None of them ends the sign-in. */
function isOutage(error: unknown): boolean {
  if (error instanceof ErrorResponse) return !REFUSAL.test(error.error ?? "");
  // The library has a response's status only in its message, and omits it for a proxy's error page.
  return (
    error instanceof TypeError ||
    error instanceof ErrorTimeout ||
    /\(5\d\d\)|Invalid response Content-Type/.test(String(error))
  );
}

function explain(error: Error): never {
  // The provider has refused the account, so the next attempt must let the user choose another.
  if (error instanceof ErrorResponse && error.error === "access_denied") demandProof();
  const cause = error instanceof TypeError ? "The sign-in service cannot be reached" : error.message;
  throw new Error(`You could not be signed in. If this happens again, tell your IT service: ${cause}`, {
    cause: error,
  });
}
