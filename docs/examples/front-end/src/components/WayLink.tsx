import type { ReactElement } from "react";
import { Link } from "react-router";
import { preselect } from "../forms/Choice";
import type { Way } from "../steps";

interface Props {
  way: Way;
  className?: string;
  /** Tells a screen reader's user which of several links with one name this is. */
  about?: string;
}

/** A link to a screen, which also answers that screen's first question. */
export function WayLink({ way: { to, name, choice }, className, about }: Props): ReactElement {
  return (
    <Link to={to} className={className} aria-label={about && `${name}: ${about}`} onClick={() => preselect(to, choice)}>
      {name}
    </Link>
  );
}
