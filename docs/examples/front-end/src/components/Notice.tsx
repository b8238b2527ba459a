// The banner that confirms a saved form. Its text is passed in memory, because the browser would store a link's state
// on disk.
import { type ReactNode, useEffect, useState } from "react";
import { joined, prose } from "../format";
import type { Address } from "../paths";
import { Link } from "./links";

interface Message {
  message: string;
  warnings?: { message: string; nextStep?: string | null }[] | null;
  /** Set if the user returns to a list: whom the form was about, and the address of the saved record if it has a screen. */
  fromRow?: { about?: string; record?: Address };
}

let waiting: Message | undefined;

/** Shows a message on the next screen. */
export function announce(message: Message): void {
  waiting = message;
}

/** Shows the announced message. A list scrolls back to the user's row, so on a list the banner is pinned in view. */
export function Notice(): ReactNode {
  const [notice, setNotice] = useState(waiting);
  useEffect(() => void (waiting = undefined), []);
  if (!notice) return null;
  const { message, warnings, fromRow } = notice;
  return (
    <div
      className={`govuk-notification-banner govuk-notification-banner--success${fromRow ? " in-view" : ""}`}
      role="alert"
    >
      <div className="govuk-notification-banner__content">
        <div className="inline">
          <p className="govuk-notification-banner__heading">{message}</p>
          {fromRow?.about}
          {fromRow?.record && <Link to={fromRow.record}>Open it</Link>}
          {fromRow && (
            <button className="link" onClick={() => setNotice(undefined)}>
              Hide this message
            </button>
          )}
        </div>
        {warnings?.map((warning) => (
          <p className="warning" key={warning.message}>
            {prose(joined([warning.message, warning.nextStep], " "))}
          </p>
        ))}
      </div>
    </div>
  );
}
