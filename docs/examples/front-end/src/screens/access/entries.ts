// The grants, loans and exclusions of a case, in words.
import { all, api } from "../../api/client";
import { useId, useRead, useStaff } from "../../api/read";
import type { Api } from "../../api/types";

type Entry = Api["CaseAccessView"];

/** Those of the case in the address, also those that have ended. The latest is first. */
export function useEntries(): Entry[] {
  const caseId = useId();
  const read = (): Promise<Entry[]> =>
    all((page) => api.GET("/case-access", { params: { query: { ...page, caseId } } }));
  return useRead("access", read).toReversed();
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
