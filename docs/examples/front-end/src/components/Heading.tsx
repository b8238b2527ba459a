import { type ReactElement, useEffect, useRef } from "react";

interface Props {
  /** The title of the browser's tab, which its history keeps. It must not name a child. Default: the heading. */
  title?: string;
  caption?: string;
  children: string;
}

/** A screen's heading. It takes the focus, so that a screen reader announces the new screen. */
export function Heading({ title, caption, children }: Props): ReactElement {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, []);
  return (
    <>
      <title>{`${title ?? children} – Permanence panel`}</title>
      {caption && <span className="govuk-caption-l">{caption}</span>}
      <h1 tabIndex={-1} ref={heading}>
        {children}
      </h1>
    </>
  );
}
