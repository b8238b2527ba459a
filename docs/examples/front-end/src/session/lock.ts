// Locks the screen until the same user has signed in again. The page stays in memory, with its drafts.
import { useSyncExternalStore } from "react";
import { drafts } from "../forms/drafts";
import { session } from "./session";

const IDLE_TIMEOUT_MS = (session.config.idleMinutes ?? 15) * 60_000;
const changes = new EventTarget();
const otherTabs = new BroadcastChannel("signed-out");

let unlocked: Promise<void> | undefined;
let lastInputAt = Date.now();

/** Resolves when the user has signed in again. */
export function lock(): Promise<void> {
  if (!unlocked) {
    unlocked = new Promise((resolve) => changes.addEventListener("unlock", () => resolve(), { once: true }));
    void session.forget();
    changes.dispatchEvent(new Event("lock"));
  }
  return unlocked;
}

export async function unlock(): Promise<void> {
  if (!(await session.signInAgain())) return leave("/");
  unlocked = undefined;
  lastInputAt = Date.now();
  changes.dispatchEvent(new Event("unlock"));
}

export function useIsLocked(): boolean {
  return useSyncExternalStore(subscribe, () => unlocked !== undefined);
}

export async function signOut(): Promise<void> {
  if (drafts.size > 0 && !confirm("You have typed something that is not saved. Sign out and lose it?")) return;
  drafts.clear();
  otherTabs.postMessage(null);
  await session.signOut();
}

/** Starts to watch for a time without input, and for a sign-out in another tab. */
export function watch(): void {
  // Timers stop while a laptop sleeps, so the clock decides.
  const check = (): void => void (Date.now() - lastInputAt > IDLE_TIMEOUT_MS && lock());
  const noteInput = (): void => {
    check();
    lastInputAt = Date.now();
  };
  setInterval(check, 1000);
  for (const type of ["keydown", "pointerdown", "pointermove", "wheel", "input"]) {
    addEventListener(type, noteInput, { capture: true, passive: true });
  }
  otherTabs.addEventListener("message", () => leave("/signed-out"));
  // The Back button can restore a page from the browser's memory after its user has signed out.
  addEventListener("pagehide", () => (document.body.hidden = true));
  addEventListener("pageshow", (event) => event.persisted && location.reload());
  addEventListener("beforeunload", (event) => drafts.size > 0 && event.preventDefault());
}

function leave(path: string): void {
  drafts.clear();
  location.replace(path);
}

function subscribe(listener: () => void): () => void {
  const listening = new AbortController();
  for (const type of ["lock", "unlock"]) changes.addEventListener(type, listener, listening);
  return () => listening.abort();
}
