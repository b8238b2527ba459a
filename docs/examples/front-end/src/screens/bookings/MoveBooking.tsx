import type { ReactElement } from "react";
import { all, api, body } from "../../api/client";
import { useBooking, useRead, useSitting } from "../../api/read";
import type { Api } from "../../api/types";
import { day } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object, oneOf, time } from "../../forms/schema";
import { BookingPage } from "./BookingPage";

export function MoveBooking(): ReactElement {
  const { id: bookingId, etag, booking, asOf, target } = useBooking();
  const { panel } = useSitting(booking.sittingId).sitting;
  const scheduled = useRead("sittings", () =>
    all((page) =>
      api.GET("/sittings", { params: { query: { ...page, panel, heldFrom: asOf, status: ["scheduled"] } } }),
    ),
  );
  const sittings = scheduled.filter(({ id }) => id !== booking.sittingId);
  const hint =
    sittings.length === 0
      ? "No other sitting is scheduled. Schedule one first."
      : target
        ? `The policy suggests ${day(target.on)}.`
        : undefined;
  const schema = object<Api["Relocation"]>(
    {
      sittingId: oneOf(
        "Sitting",
        sittings.map(({ id, heldOn }) => [id, day(heldOn)]),
        hint,
      ),
      slotStartTime: time("Time"),
      reason: longText("Reason"),
    },
    ["sittingId", "reason"],
  );

  async function save(answers: Api["Relocation"], header: Guards): Promise<Saved> {
    const { id } = await body(
      api.POST("/bookings/{bookingId}/relocation", { params: { path: { bookingId }, header }, body: answers }),
    );
    return { to: `/bookings/${id}`, message: "The booking is moved, with its papers." };
  }

  return (
    <BookingPage title="Move to another sitting" operation="moveBooking">
      <Form schema={schema} etag={etag} button="Move the booking" cancel={`/bookings/${bookingId}`} save={save} />
    </BookingPage>
  );
}
