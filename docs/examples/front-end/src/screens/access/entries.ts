// The grants, loans and exclusions of a case, in words.
import { all, api } from "../../api/client";
import { useRead, useStaff } from "../../api/read";
import type { Api } from "../../api/types";

type Entry = Api["CaseAccessView"];

/** The grants, loans and exclusions of one case or of all cases, including those that have ended. The latest is first. */
export function useEntries(caseId?: string): Entry[] {
  const list = (excluded: boolean): Promise<Entry[]> =>
    all((page) => api.GET("/case-access", { params: { query: { ...page, caseId, excluded } } }));
  const lists = useRead("access", () => Promise.all([list(false), list(true)]));
  // Ids are in the order of creation.
  return lists.flat().toSorted((one, other) => other.id.localeCompare(one.id));
}

/** Gives the name of a member of staff, or the user id of anyone else. */
export function useNames(): (userId: string) => string {
  const names = new Map(useStaff());
  return (userId) => names.get(userId) ?? userId;
}

export function kindOf({ excluded, emergency, loan, endsWithPost }: Entry): string {
  if (excluded) return "Exclusion";
  if (emergency) return "Emergency access";
  if (loan) return loan === "write" ? "Loan for reading and writing" : "Loan for reading";
  return endsWithPost ? "Access while the case names them" : "Access";
}
