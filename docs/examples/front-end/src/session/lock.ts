// Locks the screen until the same user has signed in again. The page stays in memory, with its drafts.
import { useSyncExternalStore } from "react";
import { drafts } from "../forms/drafts";
import { outerPaths } from "../paths";
import { isIdle, noteInput } from "./idle";
import { session } from "./session";

const changes = new EventTarget();
const otherTabs = new BroadcastChannel("signed-out");

let unlocked: Promise<void> | undefined;

/** Resolves when the user has signed in again. */
export function lock(): Promise<void> {
  if (!unlocked) {
    unlocked = new Promise((resolve) => changes.addEventListener("unlock", () => resolve(), { once: true }));
    void session.forget();
    changes.dispatchEvent(new Event("lock"));
  }
  return unlocked;
}

/** Returns false if the provider did not ask the user to prove who they are. */
export async function unlock(): Promise<boolean> {
  const outcome = await session.signInAgain();
  if (outcome === "another user") leave(outerPaths.start);
  if (outcome === "same user") {
    unlocked = undefined;
    noteInput();
    changes.dispatchEvent(new Event("unlock"));
  }
  return outcome !== "unproven";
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
  const check = (): void => void (isIdle() && lock());
  const onInput = (): void => {
    check();
    // Input does not count while the screen is locked, because anyone can move the mouse.
    if (!unlocked) noteInput();
  };
  setInterval(check, 1000);
  for (const type of ["keydown", "pointerdown", "pointermove", "wheel", "input"]) {
    addEventListener(type, onInput, { capture: true, passive: true });
  }
  otherTabs.addEventListener("message", () => leave(outerPaths.signedOut));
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
