// The time of the user's last input in any of their tabs.
import { session } from "./session";

const IDLE_TIMEOUT_MS = (session.config.idleMinutes ?? 15) * 60_000;
const SHARE_INTERVAL_MS = 1000;

/** The storage key through which tabs share that time, because a sleeping tab gets no messages. Each user has their own key. */
const SHARED = `lastInputAt:${session.userId}`;

let lastInputAt = Date.now();
let sharedAt = 0;

export function noteInput(): void {
  lastInputAt = Date.now();
  if (Math.abs(lastInputAt - sharedAt) < SHARE_INTERVAL_MS) return;
  sharedAt = lastInputAt;
  localStorage.setItem(SHARED, String(sharedAt));
}

/** Compares times instead of using a timer, because timers stop while a laptop sleeps. */
export function isIdle(): boolean {
  const isOld = (time: number): boolean => Date.now() - time > IDLE_TIMEOUT_MS;
  return isOld(lastInputAt) && isOld(Number(localStorage.getItem(SHARED)) || 0);
}
