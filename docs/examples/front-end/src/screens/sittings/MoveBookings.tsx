import { useQueryClient } from "@tanstack/react-query";
import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { label } from "../../api/council";
import { useId, useRead } from "../../api/read";
import { causeOf, mistake, partlySaved } from "../../api/refusal";
import type { Api } from "../../api/types";
import { count, nameOf } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { anyOf, longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { useSittingField } from "../bookings/otherSitting";
import { SittingPage } from "./SittingPage";
import { useWaiting } from "./Waiting";

type Booking = Api["BookingSummary"];
type Answers = Api["Relocation"] & { bookings: string[] };

const described = ({ child, requestType }: Booking): string =>
  `${nameOf(child)} (${label("request_types", requestType)})`;

/** Moves the bookings of a cancelled sitting, with a request for each. */
export function MoveBookings(): ReactElement {
  const bookings = useWaiting(useId()).filter(({ operations }) => operations.includes("moveBooking"));
  return (
    <SittingPage title="Move the children to another sitting">
      {bookings[0] ? (
        <Moves bookings={bookings} bookingId={bookings[0].id} />
      ) : (
        <p>No child that you can move waits for another sitting.</p>
      )}
    </SittingPage>
  );
}

function Moves({ bookings, bookingId }: { bookings: Booking[]; bookingId: string }): ReactElement {
  const back = paths.sitting(useId());
  const reads = useQueryClient();
  const first = useRead("booking", () => body(api.GET("/bookings/{bookingId}", { params: { path: { bookingId } } })));
  const schema = object<Answers>(
    {
      sittingId: useSittingField(first),
      bookings: {
        ...anyOf(
          "Children to move",
          bookings.map((booking) => [booking.id, described(booking)]),
        ),
        default: bookings.map(({ id }) => id),
      },
      reason: longText("Reason"),
    },
    ["sittingId", "bookings", "reason"],
  );

  async function save({ bookings: ids, ...move }: Answers, guards: Guards): Promise<Saved> {
    const ticked = bookings.filter(({ id }) => ids.includes(id));
    if (!move.sittingId) throw mistake("/sittingId", "Choose the sitting.");
    if (ticked.length === 0) throw mistake("/bookings", "Tick at least one child.");
    if (!move.reason) throw mistake("/reason", "Give a reason.");
    const refusals: string[] = [];
    // One request after the other, so that a child joins the sibling who was moved before them.
    for (const booking of ticked) {
      const header = { "Idempotency-Key": `${guards["Idempotency-Key"]}-${booking.id}`, "If-Match": booking.etag };
      await api
        .POST("/bookings/{bookingId}/relocation", { params: { path: { bookingId: booking.id }, header }, body: move })
        .catch((failure) => refusals.push(`${described(booking)} is not moved. ${causeOf(failure)}`));
    }
    const message = `Moved: ${count(ticked.length - refusals.length, "booking")}.`;
    if (refusals.length === 0)
      return { to: ticked.length < bookings.length ? back : paths.sitting(move.sittingId), message };
    await reads.invalidateQueries({ queryKey: ["waiting"] });
    throw partlySaved([message, ...refusals]);
  }

  return (
    <>
      <p className="narrow">
        Each booking keeps its papers. Siblings who were to be heard together stay together if you move them to one
        sitting.
      </p>
      <Form schema={schema} button="Move them" cancel={back} save={save} />
    </>
  );
}
