// What the data protection officer has chosen to leave out of a child's copy of their records, and the query for that
// copy.
import type { Api } from "../../api/types";

export type Part = Api["ExportChoice"];

/** The ids of the parts and sentences that the copy leaves out. */
export type LeftOut = ReadonlySet<string>;

export function sentenceId(part: Part, index: number): string {
  return `${part.id}.${index + 1}`;
}

export function marked(parts: Part[]): LeftOut {
  return new Set(parts.filter(({ isMarked }) => isMarked).map(({ id }) => id));
}

/**
 * The ids of the parts of one kind that the server has marked for review, except texts that are restricted anywhere in
 * the copy.
 */
export function ordinary(parts: Part[], kind: Part["kind"]): string[] {
  const restricted = new Set(parts.filter(({ isRestricted }) => isRestricted).map(({ id }) => id));
  return parts.filter((part) => part.isMarked && part.kind === kind && !restricted.has(part.id)).map(({ id }) => id);
}

export function isOffered(part: Part, leftOut: LeftOut): boolean {
  return !part.within.some((id) => leftOut.has(id));
}

/** The query leaves out all marked parts except those in `keep`, so a marked text that is added meanwhile is left out too. */
export function queryOf(parts: Part[], leftOut: LeftOut): { leaveOut: "marked"; keep: string[]; omit: string[] } {
  const offered = parts.filter((part) => isOffered(part, leftOut));
  const kept = offered.filter(({ id }) => !leftOut.has(id));
  const sentences = kept.flatMap((part) => part.sentences.map((_, index) => sentenceId(part, index)));
  const unmarked = offered.filter(({ isMarked }) => !isMarked).map(({ id }) => id);
  return {
    leaveOut: "marked",
    keep: [...marked(kept)],
    omit: [...new Set([...unmarked, ...sentences])].filter((id) => leftOut.has(id)),
  };
}
