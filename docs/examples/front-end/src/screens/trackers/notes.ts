// The fields of a tracker entry's `content` that a tracker meeting reads and writes.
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

/**
 * The form for a meeting's notes. If the section has a field for the meeting's day, only free texts and yes-or-no
 * fields are asked.
 */
export function notesOf(section: Section): Schema {
  const isNote = (field: Schema): boolean =>
    field.type === "boolean" || (field.type === "string" && !field.format && !field.enum && !field.pattern);
  const asked = Object.entries(fieldsOf(section.schema)).filter(
    ([, field]) => !("deprecated" in field) && (!meetingField(section) || isNote(field)),
  );
  return { type: "object", properties: Object.fromEntries(asked) };
}

/** Whether a child has joined the section since the last meeting, or was moved into it at that meeting. */
export function isNew({ joinedOn, moves }: Entry, lastMeetingOn: string): boolean {
  const wasMovedThen = moves.some((move) => move.movedOn === lastMeetingOn && move.fromSection !== move.toSection);
  return joinedOn > lastMeetingOn || wasMovedThen;
}
