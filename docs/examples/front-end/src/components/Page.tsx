import type { ReactElement, ReactNode } from "react";
import type { Address } from "../paths";
import { Heading } from "./Heading";
import { Link } from "./links";
import { Notice } from "./Notice";
import { RETURN, useOrigin } from "./place";
import { Unsaved } from "./Unsaved";

interface Props {
  /** The name of the screen. The browser's history keeps it, so it must not name a child. */
  title: string;
  /** The heading, if it is not the title. */
  heading?: string;
  caption?: string;
  back?: [address: Address, name: string];
  children: ReactNode;
}

export function Page({ title, heading = title, caption, back, children }: Props): ReactElement {
  const origin = useOrigin();
  const [address, name] = origin ? [origin, "Back to the list"] : (back ?? []);
  return (
    <>
      {address && (
        <Link className="govuk-back-link" to={address} state={RETURN}>
          {name}
        </Link>
      )}
      <div className="govuk-main-wrapper">
        <Notice />
        <Heading title={title} caption={caption}>
          {heading}
        </Heading>
        <Unsaved />
        {children}
      </div>
    </>
  );
}
