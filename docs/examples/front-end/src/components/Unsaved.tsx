import { type ReactNode, useReducer } from "react";
import { useLocation } from "react-router";
import { drafts } from "../forms/drafts";
import { visited } from "../paths";
import { WayLink } from "./WayLink";

/** Names the forms on other screens that the user has begun and not saved. */
export function Unsaved(): ReactNode {
  const { pathname } = useLocation();
  const [, refresh] = useReducer((renders: number) => renders + 1, 0);

  function discard(address: string): void {
    drafts.delete(address);
    refresh();
  }

  return [...drafts].map(([address, { title = "A form", choice }]) => {
    const [to = ""] = address.split("#");
    if (to === pathname) return null;
    return (
      <p className="unsaved inline" key={address}>
        <strong>Not saved yet:</strong>
        <WayLink way={{ to: visited({ pathname: to }), name: title, choice }} />
        <button className="link" onClick={() => discard(address)}>
          Discard <span className="govuk-visually-hidden">{title}</span>
        </button>
      </p>
    );
  });
}
