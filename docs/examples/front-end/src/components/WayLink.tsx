import { type ReactElement, use } from "react";
import { preselect } from "../forms/Choice";
import type { Way } from "../steps";
import { Link } from "./links";
import { type LinkState, ListAddress } from "./place";

interface Props {
  way: Way;
  className?: string;
  /** Added to the link's name for screen readers, to tell apart several links with the same text. */
  about?: string;
}

/** A link that also preselects the answer to its screen's first question. Inside a `List`, the form leads back to that list. */
export function WayLink({ way: { to, name, choice }, className, about }: Props): ReactElement {
  const state: LinkState = { from: use(ListAddress) };
  return (
    <Link
      to={to}
      state={state}
      className={className}
      aria-label={about && `${name}: ${about}`}
      onClick={() => preselect(to, choice)}
    >
      {name}
    </Link>
  );
}
