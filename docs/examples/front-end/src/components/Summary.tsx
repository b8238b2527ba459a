import type { ReactElement, ReactNode } from "react";

/** Titles with their values. A row without a value is left out. */
export function Summary({ rows }: { rows: [title: string, value: ReactNode][] }): ReactElement {
  return (
    <dl className="govuk-summary-list">
      {rows
        .filter(([, value]) => value)
        .map(([title, value], index) => (
          <div className="govuk-summary-list__row" key={index}>
            <dt className="govuk-summary-list__key">{title}</dt>
            <dd className="govuk-summary-list__value typed">{value}</dd>
          </div>
        ))}
    </dl>
  );
}
