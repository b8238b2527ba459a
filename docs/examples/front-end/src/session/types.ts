import type { ComponentType } from "react";

/** The content of /config.json. */
export interface Config {
  api?: string;
  council: string;
  provider: { authority: string; clientId: string; scope: string };
  idleMinutes?: number;
  /** An http or https address, or a path that begins with a slash. */
  accessibilityStatement?: string;
}

/** The sign-in of one user. */
export interface Session {
  config: Omit<Config, "provider">;
  /** The user's name, or null after signing out. */
  name: string | null;
  /** The name with which the user signs in, if the provider sends it. One person can have two accounts. */
  account?: string;
  /** The provider's id of the user. */
  userId?: string;
  /** The access token, unless it has expired. */
  token(): Promise<string | undefined>;
  /** Gets a new access token without the user's help, unless the sign-in has ended. Fails if the provider is down. */
  renew(): Promise<string | undefined>;
  /** Drops the tokens, so that the user must prove again who they are. */
  forget(): Promise<void>;
  /** Signs in without leaving the page. "unproven" means that the provider did not ask who is at the computer. */
  signInAgain(): Promise<"same user" | "another user" | "unproven">;
  signOut(): Promise<void>;
  Banner?: ComponentType;
}
