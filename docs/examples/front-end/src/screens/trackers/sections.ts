import { all, api } from "../../api/client";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { joined } from "../../format";

export type Section = Api["TrackerSectionView"];
export type Entry = Api["TrackerEntryView"];

/** The id of a section in an address. The hyphen is a safe separator, because no code has one. */
export function idOf({ tracker, section }: Section): string {
  return joined([tracker, section], "-");
}

/** The sections of all trackers, in the order of their titles. */
export function useSections(): Section[] {
  const sections = useRead("sections", () => all((query) => api.GET("/tracker-sections", { params: { query } })));
  return sections.toSorted((one, other) => one.title.localeCompare(other.title));
}
