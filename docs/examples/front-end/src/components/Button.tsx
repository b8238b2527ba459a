import type { ReactNode } from "react";
import { Link } from "react-router";

interface Props {
  to: string;
  /** Whether the record offers this step. */
  when?: boolean;
  /** Whether it is the step that the user most likely wants. */
  isMain?: boolean;
  children: string;
}

/** A link to a form, which looks like a button. */
export function Button({ to, when = true, isMain, children }: Props): ReactNode {
  return (
    when && (
      <Link className={isMain ? "govuk-button" : "govuk-button govuk-button--secondary"} to={to}>
        {children}
      </Link>
    )
  );
}
