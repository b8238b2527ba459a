// Hooks with which screens read from the API. They wait with Suspense, and cache the result for one visit to a screen.
import { QueryClient, useQueryClient, useSuspenseInfiniteQuery, useSuspenseQuery } from "@tanstack/react-query";
import { useParams } from "react-router";
import { useAddress, useIsReturn } from "../components/place";
import { all, api, body } from "./client";
import type { Api, ListPage } from "./types";

/** The server audits reads, so none is repeated in the background. */
const queries = { staleTime: Infinity, gcTime: Infinity, retry: false, networkMode: "always" } as const;

// The cache is not in React's state, because React discards state when a first render suspends.
let visit: { key: string; reads: QueryClient } | undefined;

/** The cache for one visit to a screen, which `key` identifies. The next visit starts with an empty cache. */
export function readsOf(key: string): QueryClient {
  if (visit?.key !== key) visit = { key, reads: new QueryClient({ defaultOptions: { queries } }) };
  return visit.reads;
}

/** Reads once for each visit to a screen. `key` must differ from the keys of the screen's other reads. */
export function useRead<Result>(key: string, read: () => Promise<Result>): Result {
  return useSuspenseQuery({ queryKey: [key], queryFn: read }).data;
}

export interface Pages<Item> {
  items: Item[];
  /** Reads the next page. Absent after the last one. */
  more?: () => void;
  error: Error | null;
}

/** The number of pages that each list last showed. */
const pagesShown = new Map<string, number>();

/** Reads a list page by page. A user who returns to the list gets as many pages as they had loaded before. */
export function usePages<Page extends ListPage<unknown>>(
  key: string,
  page: (cursor?: string) => Promise<{ data?: Page }>,
): Pages<Page["items"][number]> & { first: Page } {
  const [list, isReturn] = [useAddress() + key, useIsReturn()];

  async function read(cursor: string, count: number): Promise<[Page, ...Page[]]> {
    const one = await body(page(cursor || undefined));
    pagesShown.set(list, cursor ? (pagesShown.get(list) ?? 0) + 1 : 1);
    return count > 1 && one.nextCursor ? [one, ...(await read(one.nextCursor, count - 1))] : [one];
  }

  const { data, hasNextPage, fetchNextPage, error } = useSuspenseInfiniteQuery({
    queryKey: [key],
    queryFn: ({ pageParam }) => read(pageParam, (!pageParam && isReturn && pagesShown.get(list)) || 1),
    initialPageParam: "",
    getNextPageParam: (last) => last.at(-1)?.nextCursor,
  });
  const pages = data.pages.flat() as [Page, ...Page[]];
  return {
    first: pages[0],
    items: pages.flatMap(({ items }) => items),
    more: hasNextPage ? () => void fetchNextPage({ cancelRefetch: false }) : undefined,
    error,
  };
}

/** The cache for the council's policy. The policy has no child's data, so it is kept until the page is reloaded. */
const ofPolicy = new QueryClient({ defaultOptions: { queries } });

export function usePolicy<Result>(key: string, read: () => Promise<Result>): Result {
  return useRead(key, () => ofPolicy.fetchQuery({ queryKey: [key], queryFn: read }));
}

/** The id in the screen's address. */
export function useId(): string {
  return useParams().id ?? "";
}

export function useCase(): Api["CaseView"] {
  const caseId = useId();
  // A screen that has read the overview has the case already.
  const overview = useQueryClient().getQueryData<Api["CaseOverview"]>(["overview"]);
  return useRead(
    "case",
    async () => overview?.case ?? body(api.GET("/cases/{caseId}", { params: { path: { caseId } } })),
  );
}

export function useOverview(): Api["CaseOverview"] {
  const caseId = useId();
  return useRead("overview", () => body(api.GET("/cases/{caseId}/overview", { params: { path: { caseId } } })));
}

export function useBooking(): Api["BookingView"] {
  const bookingId = useId();
  return useRead("booking", () => body(api.GET("/bookings/{bookingId}", { params: { path: { bookingId } } })));
}

export function useSitting(sittingId: string): Api["SittingDetail"] {
  return useRead(sittingId, () => body(api.GET("/sittings/{sittingId}", { params: { path: { sittingId } } })));
}

/** The decisions and recommendations in force. Without `kind`, the list would lack the recommendations. */
export function readDecisions(filter: { caseId: string } | { sittingId: string }): Promise<Api["DecisionSummary"][]> {
  return all((page) =>
    api.GET("/decisions", {
      params: { query: { ...page, ...filter, kind: ["panel", "chair", "urgent", "recommendation"] } },
    }),
  );
}

export function useTask(): Api["TaskView"] {
  const followUpId = useId();
  return useRead("task", () => body(api.GET("/tasks/{followUpId}", { params: { path: { followUpId } } })));
}

/** The latest minutes of the sitting in the address, if it has any. */
export function useMinutes(): Api["MinutesView"] | null {
  const path = { sittingId: useId() };
  return useRead("minutes", async () => {
    const revisions = await all((query) => api.GET("/sittings/{sittingId}/minutes", { params: { path, query } }));
    const minutesId = revisions.toSorted((one, other) => other.revision - one.revision)[0]?.id;
    return minutesId ? body(api.GET("/minutes/{minutesId}", { params: { path: { minutesId } } })) : null;
  });
}

export function usePeople(): Api["PersonView"][] {
  return useRead("staff", () => all((page) => api.GET("/people", { params: { query: { ...page, kind: ["staff"] } } })));
}

/** The staff who have a user id, as choices for a field. */
export function useStaff(
  describe = (person: Api["PersonView"]): string => person.name,
): [userId: string, name: string][] {
  return usePeople().flatMap((person) => (person.reference ? [[person.reference, describe(person)]] : []));
}

/** The facts that the policy uses, with their labels. */
export function useFacts(): Api["FactDescription"][] {
  return usePolicy("facts", () => all((query) => api.GET("/facts", { params: { query } })));
}
