import { type ReactElement, useEffect, useRef } from "react";
import { api, body } from "../../api/client";
import { Link } from "../../components/links";
import { Answers } from "../../forms/Answers";
import { joined, listOf, nameOf } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, type Choices, fieldsOf, object, oneOf, patchOf, type Values } from "../../forms/schema";
import { paths } from "../../paths";
import { meetingField, notesOf } from "./notes";
import { type Entry, idOf, type Section } from "./sections";

/** Two choices beside the sections. They cannot clash with a section's code, because no code has a hyphen. */
const [STAYS, ARCHIVED] = ["stays-here", "leaves-tracker"];

const HINT = "The policy checks a move against the child's records, and against your answers above.";

interface Outcome {
  content?: Values;
  place: string;
}

interface Props {
  entry: Entry;
  section: Section;
  /** All sections of its tracker. */
  sections: Section[];
  meetingOn: string;
  onStored(entry: Entry): void;
  onDone(message: string): void;
  onCancel(): void;
}

/** The meeting's notes on one child, and whether the child stays, moves or is archived. */
export function ChildAtMeeting(props: Props): ReactElement {
  const { entry, section, sections, meetingOn, onStored } = props;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const notes = notesOf(section);
  const stored = answersOf(notes, entry.content);
  const others = sections.filter((one) => one !== section);
  const fitting = others.filter((one) => entry.fittingSections.includes(one.section ?? ""));
  const places: Choices = [
    [STAYS, "Stay here"],
    ...[...new Set([...fitting, ...others])].map((one): Choices[number] => [one.section ?? "", `Move to ${one.title}`]),
    [ARCHIVED, "Archive: take off the tracker"],
  ];
  const schema = object<Outcome>(
    {
      content: Object.keys(fieldsOf(notes)).length > 0 && notes,
      place: oneOf("What did the meeting decide?", places, HINT),
    },
    ["place"],
  );
  const to = paths.trackerMeeting(idOf(section));
  // The versions that this form has saved. The notes are saved before the move, so a retry must not conflict with them.
  const ownVersions = useRef(new Map<string, string>());

  async function save({ content, place }: Outcome, header: Guards): Promise<Saved> {
    const [field, begun] = [meetingField(section), header["If-Match"]];
    const params = (etag: string) => ({ path: { entryId: entry.id }, header: { ...header, "If-Match": etag } });
    const changes = { ...patchOf(stored, content ?? {}), ...(field && { [field]: meetingOn }) };
    const noted = await body(
      api.PATCH("/tracker-entries/{entryId}", {
        params: params(ownVersions.current.get(begun) ?? begun),
        body: { content: changes },
      }),
    );
    ownVersions.current.set(begun, noted.etag);
    onStored(noted);
    if (place === STAYS) return { to, message: `${nameOf(entry.child)} stays here.` };
    const move = place === ARCHIVED ? { leavesTracker: true } : { toSection: place };
    // A child who joined after the meeting's day cannot leave before they joined.
    const movedOn = meetingOn < entry.joinedOn ? entry.joinedOn : meetingOn;
    const request = { params: params(noted.etag), body: { ...move, meetingOn, movedOn } };
    onStored(await body(api.POST("/tracker-entries/{entryId}/transfers", request)));
    const title = others.find((one) => one.section === place)?.title;
    return { to, message: `${nameOf(entry.child)} is ${title ? `moved to ${title}` : "archived"}.` };
  }

  const why = [
    entry.noLongerFits && "The child's records no longer fit here.",
    fitting.length > 0 &&
      `${entry.noLongerFits ? "They fit" : "The child's records fit"} ${listOf(fitting.map((one) => `“${one.title}”`))}${entry.noLongerFits ? "" : " too"}.`,
    ...entry.decisions.map(({ summary }) => summary),
  ];

  return (
    <section className="list-item">
      <h2 tabIndex={-1} ref={heading}>
        {nameOf(entry.child)}
      </h2>
      <p className="narrow">
        {joined(why, " ")} <Link to={paths.child(entry.caseId)}>Open the child's page</Link>
      </p>
      {entry.operations.includes("transferTrackerEntry") ? (
        <Form
          name={entry.id}
          schema={schema}
          stored={{ content: stored, place: entry.noLongerFits ? undefined : STAYS }}
          etag={entry.etag}
          button="Save and next"
          cancel={to}
          save={save}
          inPlace={{ onSaved: ({ message }) => props.onDone(message), onCancel: props.onCancel }}
        />
      ) : (
        <Answers schema={notes} value={stored} />
      )}
    </section>
  );
}
