import type { ReactElement, ReactNode } from "react";
import { label } from "../../api/council";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Download } from "../../components/Download";
import { Link } from "../../components/links";
import { Table } from "../../components/Table";
import { Tag } from "../../components/Tag";
import { WayLink } from "../../components/WayLink";
import { day, joined, moment, nameOf } from "../../format";
import { paths } from "../../paths";

type Entry = Api["ChecklistEntryView"];

/** An entry of the checklist can name alternatives, joined by "|". */
export function paperName(document: string): string {
  return document
    .split("|")
    .map((code) => label("documents", code))
    .join(" or ");
}

/** The deadline for papers, with its time of day if the policy gives one. */
export function papersDue(dates: Api["NamedDayView"][]): string {
  const due =
    dates.find(({ name }) => name === "paperworkDueAt") ?? dates.find(({ name }) => name === "paperworkDueOn");
  return moment(due?.at) || day(due?.on);
}

/** The entries for which no paper has arrived. */
export function toSend(checklist: Entry[]): Entry[] {
  return checklist.filter((entry) => entry.status === "missing");
}

/** The names of the required papers that do not count yet, grouped by the cause. */
export function outstanding(checklist: Entry[]): [cause: string, names: string][] {
  const causes = Map.groupBy(
    checklist.filter(({ required, counts }) => required && !counts),
    (entry) => (entry.status === "missing" ? "Missing" : entry.awaits ? "Waiting for approval" : "Does not count yet"),
  );
  return [...causes].map(([cause, entries]) => [cause, entries.map(({ document }) => paperName(document)).join(", ")]);
}

/** The papers that the members will not find in the pack. An approval can be a further record of a paper, without a file. */
export function notInPack(papers: Api["PaperView"][]): Api["PaperView"][] {
  const hasFile = (document: string): boolean =>
    papers.some((paper) => paper.document === document && (paper.inPack || paper.files.length > 0));
  return papers.filter(
    ({ document, inPack, afterDecision, files }) =>
      !inPack && !afterDecision && (files.length > 0 || !hasFile(document)),
  );
}

/** Names the papers that are not in the pack, each with a link to replace its file. */
export function NotInPack({ bookingId, papers }: { bookingId: string; papers: Api["PaperView"][] }): ReactNode {
  const lacking = notInPack(papers);
  if (lacking.length === 0) return null;
  return (
    <>
      <span className="late">Not in the pack</span>
      {lacking.map(({ id, document, whyNotInPack, operations }) => (
        <span className="quiet" key={id}>
          {paperName(document)} ({whyNotInPack ?? "no file"}){" "}
          {operations.includes("uploadPaperFile") && (
            <WayLink
              way={{ to: paths.correctPaper(bookingId, id), name: "Send a PDF file", choice: "uploadPaperFile" }}
              about={paperName(document)}
            />
          )}
        </span>
      ))}
    </>
  );
}

/** The papers to read, and those that are missing. */
export function PapersInBrief({ view: { id, checklist, papers } }: { view: Api["BookingView"] }): ReactElement {
  const missing = outstanding(checklist);
  const files = papers.filter(({ operations }) => operations.includes("downloadPaperFile"));
  return (
    <ul className="govuk-list">
      {papers.length + missing.length === 0 && <li>No paper was sent.</li>}
      {files.map((paper) => (
        <li key={paper.id}>
          <Download path={`/papers/${paper.id}/file`} name="paper" mediaType={paper.files.at(-1)?.mediaType}>
            {paperName(paper.document)}
          </Download>
        </li>
      ))}
      {missing.map(([cause, names]) => (
        <li key={cause}>
          <span className="late">{cause}</span>
          <span className="quiet">{names}</span>
        </li>
      ))}
      {notInPack(papers).length > 0 && (
        <li>
          <NotInPack bookingId={id} papers={papers} />
        </li>
      )}
    </ul>
  );
}

/** A booking's checklist, and the files of its papers. */
export function Papers({
  view: { id, booking, checklist, papers, papersComplete },
  siblings,
}: {
  view: Api["BookingView"];
  /** The bookings of the children who are heard with this one. */
  siblings: Api["BookingView"][];
}): ReactElement {
  const canSend = booking.operations.includes("submitPaperwork");
  const to = paths.sendPaper(id);
  const papersOf = ({ document }: Entry, among = papers): Api["PaperView"][] =>
    among.filter((paper) => document.split("|").includes(paper.document));
  const others = papers.filter((paper) => !checklist.some((entry) => papersOf(entry).includes(paper)));

  function shared(entry: Entry): ReactNode {
    const owners = siblings.filter((sibling) => papersOf(entry, sibling.papers).length > 0);
    if (owners.length === 0) return <span className="quiet">Sent with a sibling's booking</span>;
    return owners.map((owner) => (
      <div key={owner.id}>
        {papersOf(entry, owner.papers).map((paper) => (
          <PaperFile key={paper.id} paper={paper} />
        ))}
        <span className="quiet">
          Sent with <Link to={paths.booking(owner.id)}>the booking of {nameOf(owner.booking.child)}</Link>
        </span>
      </div>
    ));
  }

  function actions(entry: Entry): ReactElement {
    const name = entry.awaits ? "Approve" : entry.status === "received" ? "Send again" : "Send";
    const isDone = entry.status === "received" && entry.counts;
    return (
      <>
        {papersOf(entry).map((paper) => (
          <PaperFile key={paper.id} paper={paper} bookingId={id} />
        ))}
        {entry.keptAs === "paper_of_sibling" && shared(entry)}
        {canSend && !isDone && <WayLink way={{ to, name, choice: entry.document }} about={paperName(entry.document)} />}
      </>
    );
  }

  return (
    <section>
      <h2>Papers</h2>
      {checklist.length > 0 && booking.status !== "withdrawn" && (
        <p>{papersComplete ? "All the required papers are in." : "Some required papers are still to come."}</p>
      )}
      {notInPack(papers).length > 0 && (
        <p className="govuk-inset-text">
          <NotInPack bookingId={id} papers={papers} />
        </p>
      )}
      <Button to={paths.sendPapers(id)} when={canSend && toSend(checklist).length > 1}>
        Send several papers
      </Button>
      <Table
        rows={checklist}
        empty="The policy asks for no papers."
        columns={{ Paper: ({ document }) => paperName(document), Status: status, Actions: actions }}
      />
      {others.map((paper) => (
        <p key={paper.id}>
          Also received: {paperName(paper.document)} <PaperFile paper={paper} bookingId={id} />
        </p>
      ))}
      {canSend && (
        <p>
          <WayLink way={{ to, name: "Send another paper", choice: "other" }} />
        </p>
      )}
    </section>
  );
}

/** The papers as they are when the page opens. The server refuses their approval if they change after that. */
export function ToApprove({
  bookingId,
  papers,
  documents,
}: {
  bookingId: string;
  papers: Api["PaperView"][];
  documents: string[];
}): ReactElement {
  const own = papers.filter(({ document }) => documents.includes(document));
  return (
    <>
      {own.map((paper) => (
        <p key={paper.id}>
          {paperName(paper.document)}: <PaperFile paper={paper} bookingId={bookingId} />
          {paper.files.length > 1 && (
            <strong> This file has replaced an earlier one. Read it before you approve.</strong>
          )}
        </p>
      ))}
    </>
  );
}

function status(entry: Entry): ReactElement | string {
  if (entry.status === "missing" && !entry.required) return "Optional";
  const lack = entry.awaits
    ? `needs approval by: ${label("roles", entry.awaits)}`
    : entry.status === "received" && !entry.counts && "does not count yet";
  return (
    <>
      <Tag status={entry.status} />
      <span className="quiet">{joined([moment(entry.receivedAt), entry.late && "late", lack])}</span>
    </>
  );
}

/**
 * A paper's download, and the link to replace it. A paper that was sent with a sibling's booking gets no `bookingId`,
 * and so no link, because it is replaced there.
 */
function PaperFile({ paper, bookingId }: { paper: Api["PaperView"]; bookingId?: string }): ReactElement {
  const { id, document, operations, link, reference, files } = paper;
  const file = files.at(-1);
  return (
    <span className="inline">
      {file && operations.includes("downloadPaperFile") ? (
        <Download path={`/papers/${id}/file`} name="paper" mediaType={file.mediaType}>
          Download <span className="govuk-visually-hidden">{paperName(document)}</span> ({day(file.uploadedAt)})
        </Download>
      ) : (
        <span className="quiet">{file ? "Confidential" : joined(["No file", link ?? reference], ": ")}</span>
      )}
      {bookingId && (operations.includes("withdrawPaper") || operations.includes("uploadPaperFile")) && (
        <WayLink
          way={{ to: paths.correctPaper(bookingId, id), name: "Replace or withdraw" }}
          about={paperName(document)}
        />
      )}
    </span>
  );
}
