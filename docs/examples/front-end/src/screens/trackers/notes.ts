// What a meeting reads and writes of an entry's content.
import { fieldsOf, type Schema } from "../../forms/schema";
import type { Entry, Section } from "./sections";

/** The field that has the day of the last meeting that looked at the child. */
export function meetingField({ schema }: Section): string | undefined {
  return Object.entries(fieldsOf(schema)).find(([, field]) => "x-meeting-day" in field)?.[0];
}

export function lookedAtOn(section: Section, entry: Entry): string | undefined {
  const value: unknown = entry.content[meetingField(section) ?? ""];
  return typeof value === "string" ? value : undefined;
}

/** If the meeting's day is filled in for the user, it is asked only for free text and for yes or no. */
export function notesOf(section: Section): Schema {
  const isNote = (field: Schema): boolean =>
    field.type === "boolean" || (field.type === "string" && !field.format && !field.enum && !field.pattern);
  const asked = Object.entries(fieldsOf(section.schema)).filter(
    ([, field]) => !("deprecated" in field) && (!meetingField(section) || isNote(field)),
  );
  return { type: "object", properties: Object.fromEntries(asked) };
}

/** A child whom the last meeting moved here is new to this section too. */
export function isNew({ joinedOn, moves }: Entry, lastMeetingOn: string): boolean {
  const wasMovedThen = moves.some((move) => move.movedOn === lastMeetingOn && move.fromSection !== move.toSection);
  return joinedOn > lastMeetingOn || wasMovedThen;
}
