// The message that follows a saved form. It is passed in memory, because the browser stores a link's state.
import { type ReactNode, useEffect, useState } from "react";
import { prose } from "../format";

interface Message {
  message: string;
  warnings?: { message: string }[] | null;
}

let waiting: Message | undefined;

/** Shows a message on the next screen. */
export function announce(message: Message): void {
  waiting = message;
}

export function Notice(): ReactNode {
  const [notice] = useState(waiting);
  useEffect(() => void (waiting = undefined), []);
  if (!notice) return null;
  return (
    <div className="govuk-notification-banner govuk-notification-banner--success" role="alert">
      <div className="govuk-notification-banner__content">
        <p className="govuk-notification-banner__heading">{notice.message}</p>
        {notice.warnings?.map(({ message }) => (
          <p key={message}>{prose(message)}</p>
        ))}
      </div>
    </div>
  );
}
