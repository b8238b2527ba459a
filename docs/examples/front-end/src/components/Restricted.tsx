import type { ReactElement } from "react";

/** Marks a child whom some of the user's colleagues cannot see. */
export function Restricted(): ReactElement {
  return <strong className="govuk-tag govuk-tag--red">Restricted</strong>;
}
