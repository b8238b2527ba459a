import { type ReactElement, use } from "react";
import { Link } from "react-router";
import { preselect } from "../forms/Choice";
import type { Way } from "../steps";
import { type LinkState, ListAddress } from "./place";

interface Props {
  way: Way;
  className?: string;
  /** Tells a screen reader's user which of several links with one name this is. */
  about?: string;
}

/** A link to a screen, which also answers that screen's first question. From a list, the screen's form leads back to it. */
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
