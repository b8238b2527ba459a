// Remembers that the screen was locked, and checks that the user has really authenticated at the identity provider
// since.
import type { IdTokenClaims } from "oidc-client-ts";

/** This key in the browser's storage has the time of the last lock, so that a reload cannot end a lock. */
const MUST_PROVE = "mustProveIdentity";
const TOLERANCE_MS = 60_000;

/** A copy of that time for this tab. Another tab's sign-in removes the stored key, but must not end this tab's lock. */
let demandedAt = 0;

export function demandProof(): void {
  demandedAt = Date.now();
  localStorage.setItem(MUST_PROVE, String(demandedAt));
}

export function isProofDemanded(): boolean {
  return localStorage.getItem(MUST_PROVE) !== null;
}

/**
 * A provider can ignore `prompt=login`, and only the optional claim `auth_time` shows that. Returns false if the user
 * last proved who they are before the lock. It compares two durations, because this computer's clock may be wrong.
 */
export function acceptProof({ iat, auth_time = iat }: IdTokenClaims): boolean {
  const sinceLock = Date.now() - Math.max(demandedAt, Number(localStorage.getItem(MUST_PROVE)) || 0);
  const sinceProof = (iat - auth_time) * 1000;
  if (sinceProof > Math.max(sinceLock, 0) + TOLERANCE_MS) return false;
  localStorage.removeItem(MUST_PROVE);
  return true;
}
