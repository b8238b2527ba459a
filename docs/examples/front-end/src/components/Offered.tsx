import type { ReactNode } from "react";
import { useLocation } from "react-router";
import type { Api } from "../api/types";
import { prose } from "../format";
import { Answers } from "../forms/Answers";
import { drafts } from "../forms/drafts";

export interface Offers {
  operations: Api["Operation"][];
  notOffered?: Api["UnofferedOperation"][] | null;
}

/** Shows its form if the record's `operations` include the given operation, and otherwise says why the form is unavailable. */
export function Offered({
  by,
  operation,
  children,
}: {
  by: Offers;
  operation: Api["Operation"];
  children: ReactNode;
}): ReactNode {
  const { pathname } = useLocation();
  if (by.operations.includes(operation)) return children;
  const reason = by.notOffered?.find((entry) => entry.operation === operation)?.reason;
  // A colleague may have taken the step while the user typed, so show what was typed instead of losing it.
  const unsaved = [...drafts].filter(([address]) => address.startsWith(`${pathname}#`));
  return (
    <>
      <p className="govuk-inset-text">
        {reason ? prose(reason) : "This step is already done, is not possible now, or is not part of your role."}
      </p>
      {unsaved.map(([address, { schema, values }]) => (
        <section key={address}>
          <h2>What you had typed</h2>
          <Answers schema={schema} value={values} />
        </section>
      ))}
    </>
  );
}
