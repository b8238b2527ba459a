import { type ReactElement, useEffect, useRef } from "react";

interface Props {
  doubts: string[];
  onConfirm(): void;
}

/** Asks the user to confirm unusual answers. It has its own button, so that a double click on Save cannot confirm them. */
export function Doubts({ doubts, onConfirm }: Props): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.focus(), [doubts]);
  return (
    <div className="govuk-notification-banner doubts" tabIndex={-1} ref={box}>
      <div className="govuk-notification-banner__content" role="alert">
        <h2 className="govuk-heading-m">Check this before it is saved</h2>
        {doubts.map((doubt, index) => (
          <p key={index}>{doubt}</p>
        ))}
        <p>Change your answers below, or save them as they are.</p>
        <button className="govuk-button govuk-button--secondary" onClick={onConfirm}>
          Save anyway
        </button>
      </div>
    </div>
  );
}
