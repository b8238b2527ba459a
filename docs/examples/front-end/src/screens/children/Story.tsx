import type { ReactElement, ReactNode } from "react";
import { can, label } from "../../api/council";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { WayLink } from "../../components/WayLink";
import { day, joined } from "../../format";
import { paths } from "../../paths";
import { wayToForm } from "../../steps";
import { kindOfMove, reasonOfMove } from "./moves";

type Kind = Api["PictureSpan"]["kind"];

/** The label and the bar's height for each kind of period. The heights tell the kinds apart without their colours. */
const KINDS: Record<Kind, [name: string, height: number]> = {
  not_in_care: ["Not in care", 2],
  in_care: ["In care", 9],
  section_20: ["Section 20", 16],
  interim_care_order: ["Interim care order", 24],
  care_order: ["Care order", 32],
  placement_order: ["Placement order", 40],
  placement: ["Below: each placement", 7],
  permanent_home: ["Below: long-term, adoptive or with parents", 16],
};

/** The picture's baseline. Legal statuses are drawn above it, and placements below it. */
const LINE = 40;

const isBelow = (kind?: Kind): boolean => kind === "placement" || kind === "permanent_home";

/** Shows the child's present situation, and a picture of their time in care. */
export function Story({ overview }: { overview: Api["CaseOverview"] }): ReactElement {
  const { case: child, timeline, stage, stageSince, picture, planLabel, waitingFor } = overview;
  const care = timeline.timesInCare.at(-1);
  const episode = care?.episodes.at(-1);
  const home = care?.placements.at(-1);
  const lastReview = overview.lastReviewOn ?? care?.reviews.at(-1);
  const { nextReviewDueOn, earlierReviewDueOn } = overview;
  const reviewDueOn = earlierReviewDueOn ?? nextReviewDueOn;
  const moves = timeline.moves.filter(({ movedOn }) => care && movedOn >= care.startedOn);
  const [move, loss] = [moves.at(-1), moves.findLast(({ isLossOfHome }) => isLossOfHome)];
  const endorsements = child.operations.includes("submitForm") ? overview.endorsementForms : [];
  const facts: [title: string, value: string | false | null | undefined, ...notes: ReactNode[]][] = [
    ["Stage", label("stages", stage), stageSince && `Since ${day(stageSince)}`],
    [
      "Plan",
      planLabel ?? label("options", care?.plans.findLast(({ endedOn }) => !endedOn)?.code),
      ...endorsements.map((form) => (
        <WayLink
          key={form.code}
          way={{ ...wayToForm(form, child.id), name: `Record its endorsement: ${form.title}` }}
        />
      )),
    ],
    [
      "Next review",
      reviewDueOn ? `Due by ${day(reviewDueOn)}` : (stage ?? lastReview) && "Not known",
      earlierReviewDueOn && nextReviewDueOn && `Brought forward from ${day(nextReviewDueOn)}`,
      lastReview && `Last held ${day(lastReview)}`,
    ],
    [
      "In care",
      care && (care.endedOn ? `${day(care.startedOn)} to ${day(care.endedOn)}` : `Since ${day(care.startedOn)}`),
      waitingFor && `Waiting for a permanent home: ${waitingFor}`,
    ],
    ["Legal status", label("ssda903_legal_status", episode?.legalStatus)],
    [
      "Placement",
      label("ssda903_placement", episode?.placement),
      home && !home.endedOn && `Since ${day(home.startedOn)}`,
      !care?.endedOn &&
        (!timeline.keptHere ? (
          "Moves are recorded in your case system"
        ) : can("cases.write") ? (
          <Link key="move" to={paths.recordMove(child.id)}>
            Record a move
          </Link>
        ) : (
          "Moves are recorded here"
        )),
    ],
    ...[...new Set([move, loss])].flatMap((one): [string, string, string][] =>
      one ? [[kindOfMove(one), day(one.movedOn), reasonOfMove(one)]] : [],
    ),
  ];
  return (
    <>
      {picture && <Picture picture={picture} start={child.dateOfBirth && `Born ${day(child.dateOfBirth)}`} />}
      <dl className="story">
        {facts
          .filter(([, value]) => value)
          .map(([title, value, ...notes]) => (
            <div key={title}>
              <dt>{title}</dt>
              <dd>
                <strong>{value}</strong>
                {notes.filter(Boolean).map((note, index) => (
                  <span className="quiet" key={index}>
                    {note}
                  </span>
                ))}
              </dd>
            </div>
          ))}
      </dl>
    </>
  );
}

function Picture({
  picture: { text, spans },
  start,
}: {
  picture: Api["CarePicture"];
  start: string | null;
}): ReactElement {
  // Leave out the bar of a time in care if the bar of a legal status begins on the same day, and would hide it.
  const shown = spans.filter(
    ({ kind, from }, index) => kind !== "in_care" || spans[index + 1]?.from !== from || isBelow(spans[index + 1]?.kind),
  );
  const kinds = (Object.keys(KINDS) as Kind[]).filter((kind) => shown.some((span) => span.kind === kind));
  return (
    <figure className="life">
      <svg viewBox="0 0 1000 60" preserveAspectRatio="none" aria-hidden>
        {spans.map(({ kind, from, to }, index) => {
          const [, height] = KINDS[kind] ?? KINDS.in_care;
          // A gap between placements shows each move.
          const width = Math.max(to - from - (isBelow(kind) ? 4 : 0), 2);
          return (
            <rect
              key={index}
              className={kind}
              x={from}
              y={isBelow(kind) ? LINE + 4 : LINE - height}
              width={width}
              height={height}
            />
          );
        })}
      </svg>
      <figcaption className="quiet">
        <span className="spread">
          <span>{joined([start])}</span>
          <span>Today</span>
        </span>
        <span className="inline">
          {kinds.map((kind) => (
            <span key={kind}>
              <span className={`key ${kind}`} /> {KINDS[kind][0]}
            </span>
          ))}
        </span>
        <span className="govuk-visually-hidden">{text}</span>
      </figcaption>
    </figure>
  );
}
