import { lazy, type ReactElement, Suspense, useState } from "react";
import { Heading } from "../components/Heading";
import { signOut, unlock, useIsLocked, watch } from "./lock";
import { session } from "./session";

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
        <Suspense>
          <App />
        </Suspense>
      </div>
    </>
  );
}

function Locked(): ReactElement {
  const [hasFailed, setFailed] = useState(false);
  return (
    <main className="govuk-width-container govuk-main-wrapper">
      <Heading>Sign in again to continue</Heading>
      <p>The screen is hidden because you were away, or your sign-in has ended.</p>
      <p>What you have typed is kept, as long as you do not close or reload this page.</p>
      {hasFailed && (
        <p className="govuk-error-message" role="alert">
          You are not signed in. Check your connection, allow pop-ups for this site, and try again.
        </p>
      )}
      <div className="govuk-button-group">
        <button className="govuk-button" onClick={() => unlock().catch(() => setFailed(true))}>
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
      <a className="govuk-button" href="/">
        Sign in
      </a>
    </main>
  );
}
