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
  /** The access token, unless it has expired. */
  token(): Promise<string | undefined>;
  /** Gets a new access token without the user's help, if possible. */
  renew(): Promise<string | undefined>;
  /** Drops the tokens, so that the user must prove again who they are. */
  forget(): Promise<void>;
  /** Signs in without leaving the page. Returns false if it is another user. */
  signInAgain(): Promise<boolean>;
  signOut(): Promise<void>;
  Banner?: ComponentType;
}
