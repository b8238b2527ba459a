// A move is two episodes of care: the old one ends with the reason, and the new one begins on the same day.
import type { ReactElement } from "react";
import { all, api, body } from "../../api/client";
import { choices, label } from "../../api/council";
import { useId, useOverview, useRead } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { DataDay } from "../../components/DataDay";
import { day, joined } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, date, longText, object, oneOf, tick } from "../../forms/schema";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";

type Episode = Api["CareEventView"];

interface Move {
  startedOn: string;
  placement: string;
  provider?: string;
  placementChange: string;
  hasSameCarers?: boolean;
}

/** Codes of the SSDA903 return: the reason for ending an episode that another follows, and two reasons for starting one. */
const [NEXT_EPISODE, OTHER_CARERS, SAME_CARERS] = ["X1", "P", "T"];

const MOVE = object<Move>(
  {
    startedOn: date("First day in the new placement"),
    placement: oneOf("New placement", choices("ssda903_placement")),
    provider: oneOf("Who provides it", choices("ssda903_provider")),
    placementChange: oneOf("Why did the old placement end?", choices("ssda903_placement_change")),
    hasSameCarers: tick("The child stays with the same carers, and only the kind of placement changes"),
  },
  ["startedOn", "placement", "placementChange"],
);

export function RecordMove(): ReactElement {
  const { timeline, asOf, knownTo } = useOverview();
  return timeline.keptHere ? (
    <ChildPage title="Record a move or a breakdown" operation="createCareEvent">
      <KeptHere />
    </ChildPage>
  ) : (
    <ChildPage title="Record a move or a breakdown">
      <div className="narrow">
        <p>
          <strong>Record it in your case system.</strong> This child's placements come from there.
        </p>
        <p>
          End the old placement with the reason for the change, which shows whether it broke down. Then add the new one.
          The move and its next steps appear here with your case system's next update.
        </p>
        <DataDay asOf={asOf} knownTo={knownTo} />
      </div>
    </ChildPage>
  );
}

function KeptHere(): ReactElement {
  const path = { caseId: useId() };
  const episodes = useRead("episodes", () =>
    all((page) => api.GET("/cases/{caseId}/care-events", { params: { path, query: { ...page, kind: ["episode"] } } })),
  );
  const [present, before] = episodes
    .filter(({ counts }) => counts)
    .toSorted((one, other) => (other.startedOn ?? "").localeCompare(one.startedOn ?? ""));
  // If only the first half of a move was saved, the last episode has ended, and the same form completes the move.
  if (!present || (present.endedOn && present.details.end !== NEXT_EPISODE))
    return <p>The records show no present placement, so the child cannot move from one.</p>;
  const isMove =
    before?.endedOn === present.startedOn && [OTHER_CARERS, SAME_CARERS].includes(present.details.start ?? "");
  const since = `since ${day(present.startedOn)}`;
  return (
    <>
      <p>Now: {joined([label("ssda903_placement", present.details.placement), since])}.</p>
      {before && isMove ? (
        <Choice
          title="What has happened?"
          choices={[
            ["new", "The child has moved again"],
            ["correct", "The last move was recorded wrongly"],
            ["remove", "The last move did not happen"],
          ]}
          suggested="new"
          empty=""
        >
          {(way) =>
            way === "new" ? (
              <NewMove present={present} />
            ) : way === "correct" ? (
              <Correction before={before} present={present} />
            ) : (
              <Removal before={before} present={present} />
            )
          }
        </Choice>
      ) : (
        <NewMove present={present} />
      )}
    </>
  );
}

function change({ caseId, id, etag }: Episode, update: Api["CareEventUpdate"], version = etag): Promise<Episode> {
  const params = { path: { caseId, careEventId: id }, header: { "If-Match": version } };
  return body(api.PATCH("/cases/{caseId}/care-events/{careEventId}", { params, body: update }));
}

/**
 * Ends the episode that the child leaves. This request is sent first, so that a conflict with a colleague stops the
 * whole move.
 */
function end(left: Episode, { startedOn, placementChange }: Move, today: string, version: string): Promise<Episode> {
  if (startedOn > today) throw mistake("/startedOn", "Record the move once it has happened.");
  if (startedOn <= (left.startedOn ?? ""))
    throw mistake("/startedOn", `Give a day after ${day(left.startedOn)}, when the old placement began.`);
  return change(left, { endedOn: startedOn, details: { end: NEXT_EPISODE, placementChange } }, version);
}

function detailsOf({ placement, provider, hasSameCarers }: Move): Api["CareEventDetails"] {
  return { start: hasSameCarers ? SAME_CARERS : OTHER_CARERS, placement, provider };
}

function NewMove({ present }: { present: Episode }): ReactElement {
  const { id: caseId, asOf } = useOverview();
  const to = paths.child(caseId);

  async function save(move: Move, header: Guards): Promise<Saved> {
    await end(present, move, asOf, header["If-Match"]);
    const { legalStatus, need, referral } = present.details;
    const details = { ...detailsOf(move), legalStatus, need, referral };
    const { warnings } = await body(
      api.POST("/cases/{caseId}/care-events", {
        params: { path: { caseId }, header },
        body: { kind: "episode", startedOn: move.startedOn, details },
      }),
    );
    return { to, message: "The move is recorded.", warnings };
  }

  return <Form name="new" schema={MOVE} etag={present.etag} button="Record the move" cancel={to} save={save} />;
}

function Correction({ before, present }: Record<"before" | "present", Episode>): ReactElement {
  const { id, asOf } = useOverview();
  const to = paths.child(id);
  const stored = answersOf(MOVE, {
    ...present.details,
    startedOn: present.startedOn,
    placementChange: before.details.placementChange,
    hasSameCarers: present.details.start === SAME_CARERS,
  });

  async function save(move: Move, header: Guards): Promise<Saved> {
    await end(before, move, asOf, header["If-Match"]);
    const clear = move.provider ? [] : ["details/provider"];
    const { warnings } = await change(present, { startedOn: move.startedOn, details: detailsOf(move), clear });
    return { to, message: "The move is corrected.", warnings };
  }

  return (
    <Form
      name="correct"
      schema={MOVE}
      stored={stored}
      etag={before.etag}
      button="Save the correction"
      cancel={to}
      save={save}
    />
  );
}

const REMOVAL = object<Api["ChangeReason"]>({ reason: longText("Why was it recorded?") }, ["reason"]);

function Removal({ before, present }: Record<"before" | "present", Episode>): ReactElement {
  const { id, asOf } = useOverview();
  const to = paths.child(id);

  async function save({ reason: why }: Api["ChangeReason"], header: Guards): Promise<Saved> {
    await change(present, { withdrawnOn: asOf, why }, header["If-Match"]);
    const { warnings } = await change(before, { clear: ["endedOn", "details/end", "details/placementChange"], why });
    return { to, message: "The move is removed.", warnings };
  }

  return <Form name="remove" schema={REMOVAL} etag={present.etag} button="Remove the move" cancel={to} save={save} />;
}
