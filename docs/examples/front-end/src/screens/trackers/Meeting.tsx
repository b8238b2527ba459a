import { useQueryClient } from "@tanstack/react-query";
import { type ReactElement, useId as useElementId, useState } from "react";
import { all, api } from "../../api/client";
import { can } from "../../api/council";
import { useId, useRead } from "../../api/read";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { count, day, daysBefore, joined, nameOf } from "../../format";
import { paths } from "../../paths";
import { ChildAtMeeting } from "./ChildAtMeeting";
import { isNew, lookedAtOn } from "./notes";
import { type Entry, idOf, type Section, useSections } from "./sections";

/** How far back a child counts as new if no meeting is on record. */
const DAYS_WITHOUT_MEETING = 31;

interface Progress {
  meetingOn: string;
  lastMeetingOn: string;
  /** The entry that is open, and those that are saved. */
  openId?: string;
  doneIds: string[];
}

/** Each meeting's progress by section and day. It is outside React's state, so that it survives a visit to a child's page. */
const progressOf = new Map<string, Progress>();

/** Takes a meeting through one section, child by child. It reads the section once. */
export function Meeting(): ReactElement {
  const [sections, id] = [useSections(), useId()];
  const section = sections.find((one) => idOf(one) === id);
  if (!section) return <Page title="Page not found">The council's policy has no such tracker or section.</Page>;
  return <OfSection section={section} sections={sections.filter((one) => one.tracker === section.tracker)} />;
}

function OfSection({ section, sections }: { section: Section; sections: Section[] }): ReactElement {
  const reads = useQueryClient();
  const filter = { tracker: section.tracker, section: section.section ? [section.section] : undefined };
  const read = useRead("entries", () =>
    all((page) => api.GET("/tracker-entries", { params: { query: { ...page, ...filter } } })),
  );
  const key = idOf(section) + section.asOf;
  const [progress, setProgress] = useState<Progress>(
    progressOf.get(key) ?? {
      meetingOn: section.asOf,
      lastMeetingOn: section.lastMeetingOn ?? daysBefore(section.asOf, DAYS_WITHOUT_MEETING),
      doneIds: [],
    },
  );
  const [message, setMessage] = useState("");
  const { meetingOn, lastMeetingOn, openId, doneIds } = progress;

  const rank = (entry: Entry): number => (entry.noLongerFits ? 0 : isNew(entry, lastMeetingOn) ? 1 : 2);
  const entries = read
    .filter((entry) => !entry.leftOn && entry.section === section.section)
    .toSorted((one, other) => rank(one) - rank(other) || nameOf(one.child).localeCompare(nameOf(other.child)));
  const isDone = (entry: Entry): boolean => doneIds.includes(entry.id) || lookedAtOn(section, entry) === meetingOn;
  const open = entries.find((entry) => entry.id === openId);
  const waiting = entries.filter((entry) => !isDone(entry));

  function change(part: Partial<Progress>): void {
    progressOf.set(key, { ...progress, ...part });
    setProgress({ ...progress, ...part });
  }

  /** Puts a saved entry into the cached list. It keeps the two fields that only the list's response has. */
  function keep(saved: Entry): void {
    const merged = ({ noLongerFits, fittingSections }: Entry): Entry => ({ ...saved, noLongerFits, fittingSections });
    reads.setQueryData<Entry[]>(["entries"], (old) => old?.map((one) => (one.id === saved.id ? merged(one) : one)));
  }

  function goOn(from: Entry, said: string): void {
    const later = entries.slice(entries.indexOf(from) + 1);
    const next = [...later, ...entries].find((entry) => entry !== from && !isDone(entry));
    change({ openId: next?.id, doneIds: [...doneIds, from.id] });
    setMessage(joined([said, !next && "The meeting has looked at every child."], " "));
  }

  const numbers = [
    count(entries.length, "child", "children"),
    `${entries.filter((entry) => isNew(entry, lastMeetingOn)).length} new`,
    section.hasCondition && `${entries.filter((entry) => entry.noLongerFits).length} no longer fitting`,
    `${waiting.length} still to look at`,
  ];

  return (
    <Page
      title={section.title}
      caption={section.section ? section.trackerTitle : undefined}
      back={[paths.trackers(), "Trackers"]}
    >
      <div className="filters">
        <Day title="This meeting" value={meetingOn} max={section.asOf} onChange={(on) => change({ meetingOn: on })} />
        <Day
          title="New since"
          value={lastMeetingOn}
          max={section.asOf}
          onChange={(on) => change({ lastMeetingOn: on })}
        />
        {!open && waiting[0] && (
          <button className="govuk-button" onClick={() => change({ openId: waiting[0]?.id })}>
            Go through the children
          </button>
        )}
      </div>
      <p>
        <output>{joined([message, `${joined(numbers)}.`], " ")}</output>
      </p>
      {open && (
        <ChildAtMeeting
          key={open.id}
          entry={open}
          section={section}
          sections={sections}
          meetingOn={meetingOn}
          onStored={keep}
          onDone={(said) => goOn(open, said)}
          onCancel={() => change({ openId: undefined })}
        />
      )}
      <Table
        rows={entries}
        empty="No child whom you may see is here."
        columns={{
          Child: (entry) => (
            <button className="link" aria-current={entry === open} onClick={() => change({ openId: entry.id })}>
              {nameOf(entry.child)}
            </button>
          ),
          Status: (entry) => (
            <span className="inline">
              {entry.noLongerFits && <strong className="govuk-tag govuk-tag--yellow">No longer fits</strong>}
              {isNew(entry, lastMeetingOn) && <strong className="govuk-tag">New</strong>}
              {isDone(entry) && <strong className="govuk-tag govuk-tag--green">Done</strong>}
            </span>
          ),
          Joined: ({ joinedOn }) => day(joinedOn),
          "Last looked at": (entry) => day(lookedAtOn(section, entry)),
        }}
      />
      {can("trackers.write") && (
        <p className="narrow files">
          {section.hasCondition && "Children join when their records show that they belong here. "}
          To add another child, <Link to={paths.findChild()}>find the child</Link> and choose “Add to a tracker, or
          update it”.
        </p>
      )}
    </Page>
  );
}

interface DayProps {
  title: string;
  value: string;
  max: string;
  onChange(day: string): void;
}

function Day({ title, value, max, onChange }: DayProps): ReactElement {
  const id = useElementId();
  return (
    <div>
      <label className="govuk-label" htmlFor={id}>
        {title}
      </label>
      <input
        className="govuk-input"
        id={id}
        type="date"
        max={max}
        defaultValue={value}
        onChange={({ target }) => target.value && onChange(target.value)}
      />
    </div>
  );
}
