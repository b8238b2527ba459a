// Takes a role's token from the sandbox, in place of a sign-in. It is not in the production build.
import { type FormEvent, type ReactElement, useState } from "react";
import { outerPaths } from "../paths";
import "./sandbox.css";
import type { Session } from "./types";

interface Sandbox {
  council: string;
  now: string;
  tokens: Record<string, string>;
}

const words = (role: string): string => role.replaceAll("_", " ");

export async function start(): Promise<Session> {
  const response = await fetch("/sandbox");
  if (!response.ok) throw new Error('Start the sandbox first, with "permanence sandbox --england".');
  const sandbox: Sandbox = await response.json();
  const role = sessionStorage.getItem("role") ?? "head_of_service";
  const token = async (): Promise<string | undefined> => sandbox.tokens[role];
  return {
    config: { council: sandbox.council },
    name: location.pathname === outerPaths.signedOut ? null : words(role),
    token,
    renew: token,
    forget: async () => undefined,
    signInAgain: async () => "same user",
    signOut: async () => location.replace(outerPaths.signedOut),
    Banner: () => <Controls sandbox={sandbox} role={role} />,
  };
}

function Controls({ sandbox, role }: { sandbox: Sandbox; role: string }): ReactElement {
  const today = sandbox.now.slice(0, 10);
  const [date, setDate] = useState(today);
  const [refusal, setRefusal] = useState("");

  function become(chosen: string): void {
    sessionStorage.setItem("role", chosen);
    location.assign(outerPaths.start);
  }

  async function moveClock(event: FormEvent): Promise<void> {
    event.preventDefault();
    const response = await fetch("/sandbox/clock", {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ to: `${date}T15:00:00Z` }),
    });
    if (response.ok) location.reload();
    else setRefusal((await response.json()).detail);
  }

  return (
    <aside className="sandbox" aria-label="Sandbox">
      <form className="govuk-width-container inline" onSubmit={moveClock}>
        <strong>Sandbox with invented children</strong>
        <label>
          You are{" "}
          <select value={role} onChange={(event) => become(event.target.value)}>
            {Object.keys(sandbox.tokens).map((code) => (
              <option key={code} value={code}>
                {words(code)}
              </option>
            ))}
          </select>
        </label>
        <label>
          Today is{" "}
          <input type="date" required min={today} value={date} onChange={(event) => setDate(event.target.value)} />
        </label>
        <button>Move the clock</button>
        <span role="alert">{refusal}</span>
      </form>
    </aside>
  );
}
