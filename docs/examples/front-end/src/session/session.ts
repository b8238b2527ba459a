import type { Session } from "./types";

// Vite leaves the first branch, and so the sandbox's code, out of the production build.
const { start } =
  import.meta.env.DEV || import.meta.env.MODE === "sandbox" ? await import("./sandbox") : await import("./oidc");

export const session: Session = await start();
