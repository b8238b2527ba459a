// The filters of the weekly screens. They are in the address, under the names that the API has for them.
import { useSearchParams } from "react-router";
import { api, body } from "../../api/client";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { joined } from "../../format";
import { type Address, type Filters, paths } from "../../paths";

export function useFilters(): Filters {
  const [search] = useSearchParams();
  const texts = (name: keyof Filters): string[] | undefined => (search.has(name) ? search.getAll(name) : undefined);
  const flag = (name: keyof Filters): true | undefined => search.has(name) || undefined;
  return {
    team: texts("team"),
    withoutTeam: flag("withoutTeam"),
    socialWorker: texts("socialWorker"),
    withoutWorker: flag("withoutWorker"),
    // The cast is safe, because the server refuses an unknown stage.
    stage: texts("stage") as Api["Stage"][] | undefined,
    mine: flag("mine"),
  };
}

/** The address of a list. `matter` narrows it to one kind of reason. */
export function listAt(list: Api["ListKind"], filters: Filters, matter?: string): Address {
  return paths.weeklyList({ list, ...filters, matter });
}

export function ofTeam(team: string | null): Filters {
  return team === null ? { withoutTeam: true } : { team: [team] };
}

export function ofWorker(worker: string | null): Filters {
  return worker === null ? { withoutWorker: true } : { socialWorker: [worker] };
}

export function teamName(team: string | null): string {
  return team ?? "No team";
}

export function workerName(worker: Pick<Api["WorkerCounts"], "socialWorker" | "socialWorkerName">): string {
  return worker.socialWorkerName ?? worker.socialWorker ?? "No social worker";
}

export function useFigures(team?: string[]): Api["WeeklyFigures"] {
  return useRead("figures", () => body(api.GET("/weekly-figures", { params: { query: { team } } })));
}

/** The filters in words, for a heading. */
export function filtersInWords(filters: Filters, { teams, stages }: Api["WeeklyFigures"]): string {
  const workers = teams.flatMap((one) => one.workers);
  const nameOfWorker = (socialWorker: string): string =>
    workerName(workers.find((one) => one.socialWorker === socialWorker) ?? { socialWorker, socialWorkerName: null });
  return joined([
    ...(filters.team ?? []).map((team) => `team ${team}`),
    filters.withoutTeam && "no team",
    ...(filters.socialWorker ?? []).map(nameOfWorker),
    filters.withoutWorker && "no social worker",
    ...stages.filter(({ stage }) => filters.stage?.includes(stage)).map(({ label }) => label),
    filters.mine && "my children",
  ]);
}
