// Signs in with OpenID Connect: the authorisation code flow with PKCE. The tokens stay in memory.
import { InMemoryWebStorage, type User, UserManager, WebStorageStateStore } from "oidc-client-ts";
import type { Config, Session } from "./types";

/** This key in the browser's storage makes the provider ask for the password, so that a reload cannot end a lock. */
const MUST_PROVE = "mustProveIdentity";

/** The page is being replaced, so there is nothing to show. */
const leaving = new Promise<never>(() => undefined);

export async function start(): Promise<Session> {
  const config = await readConfig();
  const manager = new UserManager({
    authority: config.provider.authority,
    client_id: config.provider.clientId,
    scope: config.provider.scope,
    redirect_uri: `${location.origin}/signed-in`,
    post_logout_redirect_uri: `${location.origin}/signed-out`,
    userStore: new WebStorageStateStore({ store: new InMemoryWebStorage() }),
    automaticSilentRenew: false,
    requestTimeoutInSeconds: 30,
  });
  const user = location.pathname === "/signed-out" ? null : await signIn(manager).catch(explain);
  let renewal: Promise<string | undefined> | undefined;

  async function renew(): Promise<string | undefined> {
    // Without a refresh token the library would try a hidden frame, which browsers block.
    if (!(await manager.getUser())?.refresh_token) return undefined;
    try {
      return (await manager.signinSilent())?.access_token;
    } catch (error) {
      // A lost connection is not the end of the sign-in.
      if (error instanceof TypeError) throw error;
      return undefined;
    }
  }

  async function forget(): Promise<void> {
    localStorage.setItem(MUST_PROVE, "yes");
    await manager.removeUser();
  }

  return {
    config,
    name: user && (user.profile.name ?? user.profile.preferred_username ?? ""),
    async token() {
      const current = await manager.getUser();
      return current?.expired ? undefined : current?.access_token;
    },
    // A refresh token may work only once, so requests share one renewal.
    renew: () => (renewal ??= renew().finally(() => (renewal = undefined))),
    forget,
    async signInAgain() {
      const { profile } = await manager.signinPopup({ prompt: "login", popupAbortOnClose: false });
      localStorage.removeItem(MUST_PROVE);
      return profile.sub === user?.profile.sub;
    },
    async signOut() {
      const idToken = (await manager.getUser())?.id_token;
      await forget();
      // The provider may be unreachable, or have no page for signing out.
      await manager.signoutRedirect({ id_token_hint: idToken }).catch(() => location.replace("/signed-out"));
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
  if (location.pathname !== "/signed-in") {
    await manager.clearStaleState();
    await manager.signinRedirect({
      state: location.pathname + location.search,
      prompt: localStorage.getItem(MUST_PROVE) ? "login" : undefined,
      redirectMethod: "replace",
    });
    return leaving;
  }
  const answer = location.href;
  history.replaceState(null, "", "/");
  const user = await manager.signinCallback(answer);
  // A pop-up has passed the answer to the page that opened it.
  if (!user) return leaving;
  localStorage.removeItem(MUST_PROVE);
  history.replaceState(null, "", location.origin + String(user.state));
  return user;
}

function explain(error: Error): never {
  const cause = error instanceof TypeError ? "The sign-in service cannot be reached" : error.message;
  throw new Error(`You could not be signed in. If this happens again, tell your IT service: ${cause}`, {
    cause: error,
  });
}
