import type { ReactNode } from "react";
import { listOf } from "../format";

/** The names of the carers whom a booking or decision is about, as a further line in a table's cell. */
export function Carers({ names }: { names: string[] | undefined }): ReactNode {
  return !!names?.length && <span className="quiet">Carers: {listOf(names)}</span>;
}
