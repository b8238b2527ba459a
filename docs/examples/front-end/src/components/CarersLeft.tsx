import type { ReactElement, ReactNode } from "react";
import { day } from "../format";

/** The warning on a booking that may be about carers whom the child has left. */
export function CarersLeft({ on, children }: { on: string; children?: ReactNode }): ReactElement {
  return (
    <div className="govuk-warning-text">
      <span className="govuk-warning-text__icon" aria-hidden>
        !
      </span>
      <div className="govuk-warning-text__text">
        <span className="govuk-visually-hidden">Warning: </span>
        The child moved on {day(on)}, after the booking was made. It may be about carers whom they have left.
        {children}
      </div>
    </div>
  );
}
