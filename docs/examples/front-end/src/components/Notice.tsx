// The message that follows a saved form. It is passed in memory, because the browser stores a link's state.
import { type ReactNode, useEffect, useState } from "react";
import { Link } from "react-router";
import { joined, prose } from "../format";

interface Message {
  message: string;
  warnings?: { message: string; nextStep?: string | null }[] | null;
  /** On a list, what the form was about, and the address of what it saved if that has a screen of its own. */
  fromRow?: { about?: string; record?: string };
}

let waiting: Message | undefined;

/** Shows a message on the next screen. */
export function announce(message: Message): void {
  waiting = message;
}

/** A list opens at a row, so there the message stays in view. */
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
