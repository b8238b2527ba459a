import { lazy, type ReactElement, Suspense, useState } from "react";
import { Failure } from "../components/Failure";
import { Heading } from "../components/Heading";
import { outerPaths } from "../paths";
import { signOut, unlock, useIsLocked, watch } from "./lock";
import { session } from "./session";

const NOT_SIGNED_IN = "You are not signed in. Check your connection, allow pop-ups for this site, and try again.";
const UNPROVEN =
  "The sign-in service did not ask you to prove who you are, so the screen stays hidden. Sign out, and then sign in. If this happens again, tell your IT service.";

const account =
  session.account && session.account !== session.name ? `${session.name} (${session.account})` : session.name;

const App = lazy(() => import("../App"));

if (session.name !== null) watch();

/** Shows the screens only to a user who is signed in, and is still at their desk. */
export default function SignedIn(): ReactElement {
  const isLocked = useIsLocked();
  if (session.name === null) return <SignedOut />;
  return (
    <>
      {isLocked && <Locked />}
      <div hidden={isLocked}>
        {session.Banner && <session.Banner />}
        <Failure isWholePage help={<WrongAccount />}>
          <Suspense>
            <App />
          </Suspense>
        </Failure>
      </div>
    </>
  );
}

function WrongAccount(): ReactElement {
  return (
    <>
      <p>You are signed in as {account}. To use another account, sign out.</p>
      <button className="govuk-button govuk-button--secondary" onClick={signOut}>
        Sign out
      </button>
    </>
  );
}

function Locked(): ReactElement {
  const [failure, setFailure] = useState("");
  const signInAgain = (): Promise<void> =>
    unlock().then(
      (isProven) => setFailure(isProven ? "" : UNPROVEN),
      () => setFailure(NOT_SIGNED_IN),
    );
  return (
    <main className="govuk-width-container govuk-main-wrapper">
      <Heading>Sign in again to continue</Heading>
      <p>The screen is hidden because you were away, or your sign-in has ended. You were signed in as {account}.</p>
      <p>What you have typed is kept, as long as you do not close or reload this page.</p>
      {failure && (
        <p className="govuk-error-message" role="alert">
          {failure}
        </p>
      )}
      <div className="govuk-button-group">
        <button className="govuk-button" onClick={signInAgain}>
          Sign in again
        </button>
        <button className="govuk-button govuk-button--secondary" onClick={signOut}>
          Sign out
        </button>
      </div>
    </main>
  );
}

function SignedOut(): ReactElement {
  return (
    <main className="govuk-width-container govuk-main-wrapper">
      <Heading>You have signed out</Heading>
      <a className="govuk-button" href={outerPaths.start}>
        Sign in
      </a>
    </main>
  );
}
