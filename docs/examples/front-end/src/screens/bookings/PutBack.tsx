import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useBooking } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { formFor } from "../../forms/schema";
import { paths } from "../../paths";
import { BookingPage } from "./BookingPage";

export function PutBack(): ReactElement {
  const { id: bookingId, etag, forms } = useBooking();
  const to = paths.booking(bookingId);

  const schema = formFor(forms, "overridePaperworkRemoval") ?? {};

  async function save(answers: Api["RemovalOverride"], header: Guards): Promise<Saved> {
    if (!answers.decidedBy) throw mistake("/decidedBy", "Choose the post of the person who agreed.");
    const { booking, warnings } = await body(
      api.POST("/bookings/{bookingId}/removal-override", { params: { path: { bookingId }, header }, body: answers }),
    );
    const time = booking.slotStartTime ? `, at ${booking.slotStartTime}` : "";
    return { to, message: `The booking is back on the agenda${time}.`, warnings };
  }

  return (
    <BookingPage title="Put back on the agenda" operation="overridePaperworkRemoval">
      <p>The booking was taken off because its papers were late.</p>
      <Form schema={schema} etag={etag} button="Put it back" cancel={to} save={save} />
    </BookingPage>
  );
}
