// Dates and names as staff read them.

const DAY = new Intl.DateTimeFormat("en-GB", { dateStyle: "long", timeZone: "Europe/London" });
const TIME = new Intl.DateTimeFormat("en-GB", { timeStyle: "short", timeZone: "Europe/London" });
const LIST = new Intl.ListFormat("en-GB");

/** "2 March 2026", from a date or a time of the API. */
export function day(value: string | null | undefined): string {
  return value ? DAY.format(new Date(value)) : "";
}

/** "2 March 2026 at 13:00", from a time of the API. */
export function moment(value: string | null | undefined): string {
  return value ? `${day(value)} at ${TIME.format(new Date(value))}` : "";
}

/** The date so many days before another, as the API writes it. */
export function daysBefore(date: string, days: number): string {
  return new Date(Date.parse(date) - days * 86_400_000).toISOString().slice(0, 10);
}

/** A sentence of the server, with its dates written out. */
export function prose(text: string): string {
  return text.replace(/\b\d{4}-\d\d-\d\d\b/g, (date) => (Number.isNaN(Date.parse(date)) ? date : day(date)));
}

export interface Named {
  reference: string | null;
  givenName: string | null;
  familyName: string | null;
}

/** A child's name, or the reference if the name is not recorded. */
export function nameOf(child: Named | null): string {
  return joined([child?.givenName, child?.familyName], " ") || (child?.reference ?? "");
}

/** "age 3", or "under 1". */
export function ageOf({ age }: { age: number | null }): string {
  return age === null ? "" : age === 0 ? "under 1" : `age ${age}`;
}

/** Joins the parts that have a value. */
export function joined(parts: (string | false | null | undefined)[], separator = ", "): string {
  return parts.filter(Boolean).join(separator);
}

/** "Ash, Birch and Fern". */
export function listOf(parts: string[]): string {
  return LIST.format(parts);
}

/** "1 day" or "3 days". */
export function count(number: number, one: string, many = `${one}s`): string {
  return `${number.toLocaleString("en-GB")} ${number === 1 ? one : many}`;
}

/** "Foster carer", for a code or a field of a council's form that has no label. */
export function inWords(code: string): string {
  if (!/^[a-z]\w*$/.test(code)) return code;
  const words = code.replace(/_|(?=[A-Z])/g, " ").toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}
