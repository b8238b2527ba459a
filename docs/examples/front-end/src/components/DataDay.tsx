import type { ReactNode } from "react";
import type { Api } from "../api/types";
import { day, daysBefore } from "../format";

type Days = Pick<Api["OverdueSummary"], "asOf" | "knownTo"> & { oldDataEndsOn?: string | null };

/** Warns if the case system's data is over three days old, which a working nightly import would prevent. */
export function DataDay({ asOf, knownTo, oldDataEndsOn }: Days): ReactNode {
  const last = oldDataEndsOn ?? knownTo;
  if (!last || last >= daysBefore(asOf, 3)) return null;
  return (
    <p className="govuk-inset-text">The case system's data goes up to {day(last)}. Later changes are not shown.</p>
  );
}
