import type { ReactNode } from "react";
import { Link } from "react-router";
import type { LinkState } from "./place";

interface Props {
  to: string;
  /** Whether the record offers this step. */
  when?: boolean;
  /** Whether it is the step that the user most likely wants. */
  isMain?: boolean;
  /** The list to which its form leads back. */
  from?: string;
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
