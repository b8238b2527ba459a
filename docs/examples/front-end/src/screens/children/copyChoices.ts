// What an officer has ticked for a child's copy, and the query that asks for that copy.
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

/** The marked parts of a kind, apart from texts that are restricted anywhere in the copy. */
export function ordinary(parts: Part[], kind: Part["kind"]): string[] {
  const restricted = new Set(parts.filter(({ isRestricted }) => isRestricted).map(({ id }) => id));
  return parts.filter((part) => part.isMarked && part.kind === kind && !restricted.has(part.id)).map(({ id }) => id);
}

export function isOffered(part: Part, leftOut: LeftOut): boolean {
  return !part.within.some((id) => leftOut.has(id));
}

/** It starts from all marked parts, so a text that is added after the screen was opened stays out. */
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
