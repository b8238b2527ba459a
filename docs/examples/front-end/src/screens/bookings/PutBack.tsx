import type { ReactElement } from "react";
import { api } from "../../api/client";
import { choices } from "../../api/council";
import { useBooking } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object, oneOf } from "../../forms/schema";
import { BookingPage } from "./BookingPage";

const SCHEMA = object<Api["RemovalOverride"]>(
  {
    requestedBy: oneOf("Who asked for it?", choices("roles")),
    decidedBy: oneOf("In which post was it agreed?", choices("roles")),
    reason: longText("Reason"),
  },
  ["requestedBy", "decidedBy", "reason"],
);

export function PutBack(): ReactElement {
  const { id: bookingId, etag } = useBooking();
  const to = `/bookings/${bookingId}`;

  async function save(body: Api["RemovalOverride"], header: Guards): Promise<Saved> {
    if (!body.decidedBy) throw mistake("/decidedBy", "Choose the post of the person who agreed.");
    await api.POST("/bookings/{bookingId}/removal-override", { params: { path: { bookingId }, header }, body });
    return { to, message: "The booking is back on the agenda." };
  }

  return (
    <BookingPage title="Put back on the agenda" operation="overridePaperworkRemoval">
      <p>The booking was taken off because its papers were late.</p>
      <Form schema={SCHEMA} etag={etag} button="Put it back" cancel={to} save={save} />
    </BookingPage>
  );
}
