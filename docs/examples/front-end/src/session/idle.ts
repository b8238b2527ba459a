// The time of the user's last input in any of their tabs.
import { session } from "./session";

const IDLE_TIMEOUT_MS = (session.config.idleMinutes ?? 15) * 60_000;
const SHARE_INTERVAL_MS = 1000;

/** A sleeping tab gets no messages, so the time is in storage. One user's work must not keep another's tab open. */
const SHARED = `lastInputAt:${session.userId}`;

let lastInputAt = Date.now();
let sharedAt = 0;

export function noteInput(): void {
  lastInputAt = Date.now();
  if (Math.abs(lastInputAt - sharedAt) < SHARE_INTERVAL_MS) return;
  sharedAt = lastInputAt;
  localStorage.setItem(SHARED, String(sharedAt));
}

/** Timers stop while a laptop sleeps, so the clock decides. */
export function isIdle(): boolean {
  const isOld = (time: number): boolean => Date.now() - time > IDLE_TIMEOUT_MS;
  return isOld(lastInputAt) && isOld(Number(localStorage.getItem(SHARED)) || 0);
}
