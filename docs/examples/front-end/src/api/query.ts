// Writes the query string of a screen's address, or of a download.

export type Query = Record<string, string | string[] | number | boolean | undefined>;

/** Adds the parameters that have a value to a path. A list becomes one parameter for each item. */
export function withQuery(path: string, query: Query): string {
  const pairs = Object.entries(query).flatMap(([name, values]) =>
    [values].flat().flatMap((value) => (value ? [[name, String(value)]] : [])),
  );
  return pairs.length > 0 ? `${path}?${new URLSearchParams(pairs)}` : path;
}
