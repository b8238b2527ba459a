import type { ReactElement, ReactNode } from "react";
import type { Pages } from "../api/read";

interface Props<Row> {
  rows: Row[] | Pages<Row>;
  /** The content of each cell, by the title of its column. */
  columns: Record<string, (row: Row) => ReactNode>;
  /** What to say if there are no rows. */
  empty: string;
  /** Whether the cells after the first have paragraphs, and so need most of the width. */
  isWordy?: boolean;
  /** Gives a row's id, with which `List` scrolls back to the row when the user returns. */
  idOf?: (row: Row) => string;
}

export function Table<Row>({ rows, columns, empty, isWordy, idOf }: Props<Row>): ReactElement {
  const pages: Pages<Row> = Array.isArray(rows) ? { items: rows, error: null } : rows;
  const { items, more } = pages;
  if (items.length === 0 && !more) return <p>{empty}</p>;
  return (
    <>
      <table className={isWordy ? "govuk-table rows" : "govuk-table"}>
        <thead>
          <tr>
            {Object.keys(columns).map((title) => (
              <th className="govuk-table__header" scope="col" key={title}>
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {items.map((row, index) => (
            <tr key={index} data-row={idOf?.(row)} tabIndex={idOf && -1}>
              {Object.entries(columns).map(([title, cell], column) => (
                <td className="govuk-table__cell" key={title} data-title={column > 0 && !isWordy ? title : undefined}>
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <More pages={pages} />
    </>
  );
}

/** The button that reads a list's next page. */
export function More({ pages: { more, error } }: { pages: Pages<unknown> }): ReactElement {
  return (
    <>
      {error && (
        <p className="govuk-error-message" role="alert">
          {error.message}
        </p>
      )}
      {more && (
        <button className="govuk-button govuk-button--secondary" onClick={more}>
          Show more
        </button>
      )}
    </>
  );
}
