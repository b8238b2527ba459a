import type { ReactNode } from "react";
import type { Address } from "../paths";
import { Link } from "./links";
import type { LinkState } from "./place";

interface Props {
  to: Address;
  /** The button is hidden if this is false, usually because the record does not offer the operation. */
  when?: boolean;
  /** Whether to highlight the button as the step that the user most likely wants. */
  isMain?: boolean;
  /** The screen to return to after the form is saved or cancelled. */
  from?: Address;
  children: string;
}

/** A link to a form, which looks like a button. */
export function Button({ to, when = true, isMain, from, children }: Props): ReactNode {
  return (
    when && (
      <Link
        className={isMain ? "govuk-button" : "govuk-button govuk-button--secondary"}
        to={to}
        state={{ from } satisfies LinkState}
      >
        {children}
      </Link>
    )
  );
}
