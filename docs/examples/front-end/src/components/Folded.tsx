import { type ReactElement, type ReactNode, Suspense, useState } from "react";
import { Failure } from "./Failure";

interface Props {
  title: string;
  className?: string;
  /** Whether the content sends requests. If so, it is rendered only once the user opens it. */
  reads?: boolean;
  children: ReactNode;
}

/** A collapsed section, for content that few users need. */
export function Folded({ title, className = "", reads, children }: Props): ReactElement {
  const [wasOpened, setOpened] = useState(false);
  return (
    <details className={`govuk-details ${className}`} onToggle={() => setOpened(true)}>
      <summary className="govuk-details__summary">
        <span className="govuk-details__summary-text">{title}</span>
      </summary>
      <div className="govuk-details__text">
        {reads ? (
          <Failure>
            <Suspense fallback={<p aria-busy>Loading…</p>}>{wasOpened && children}</Suspense>
          </Failure>
        ) : (
          children
        )}
      </div>
    </details>
  );
}
