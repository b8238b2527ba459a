// A trend's values in words.
import type { Api } from "../../api/types";

type Measure = Api["TrendMeasure"];
type Value = Api["TrendValue"];

const DAYS_OF_MONTH = 365.25 / 12;
const MONTH = new Intl.DateTimeFormat("en-GB", { month: "short", year: "numeric", timeZone: "UTC" });
const WITHOUT_NUMBER: Record<Value["state"], string> = {
  known: "",
  not_known: "Not known",
  no_children: "No children",
  hidden: "Hidden",
};

export function monthOf({ monthEndsOn }: Value): string {
  return MONTH.format(new Date(monthEndsOn));
}

/** Converts a measure's value to the unit that is shown. Staff think of a wait in months. */
export function shown({ unit }: Measure, number: number): number {
  return unit === "days" ? Math.round((10 * number) / DAYS_OF_MONTH) / 10 : number;
}

export function valueOf(measure: Measure, { state, value, highest }: Value): string {
  if (value === null) return WITHOUT_NUMBER[state];
  const range = [value, highest].flatMap((number) => (number === null ? [] : shown(measure, number))).join(" to ");
  return range + { children: "", days: " months", percent: "%" }[measure.unit];
}

/** The numbers behind a share or a median. */
export function basisOf({ count, outOf }: Value): string | undefined {
  if (count === null) return undefined;
  return outOf === null ? `${count} ${count === 1 ? "child" : "children"}` : `${count} of ${outOf}`;
}

export function changeOf(measure: Measure): string {
  const { latest, yearBefore, hasImproved, unit } = measure;
  if (!latest || latest.value === null || !yearBefore || yearBefore.value === null) {
    return latest ? "No change can be given" : "The records cannot tell";
  }
  const verdict = hasImproved === undefined ? "" : hasImproved ? "Better: " : "Worse: ";
  if (measure.isRounded || latest.highest !== null || yearBefore.highest !== null) {
    const about = measure.isRounded ? "about " : "";
    return `${verdict}${verdict ? "was" : "Was"} ${about}${valueOf(measure, yearBefore)} a year before`;
  }
  const change = Math.round(10 * (shown(measure, latest.value) - shown(measure, yearBefore.value))) / 10;
  if (change === 0) return "As a year before";
  const size = Math.abs(change);
  const words = {
    children: change > 0 ? "more" : "fewer",
    days: `${size === 1 ? "month" : "months"} ${change > 0 ? "longer" : "shorter"}`,
    percent: `${size === 1 ? "point" : "points"} ${change > 0 ? "higher" : "lower"}`,
  };
  return `${verdict}${size} ${words[unit]} than a year before`;
}
