import type { ReactElement } from "react";
import { api } from "../../api/client";
import { useBooking } from "../../api/read";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { object } from "../../forms/schema";
import { paths } from "../../paths";
import { BookingPage } from "./BookingPage";
import { carersField } from "./carers";

type Request = Pick<Api["BookingSummary"], "carers">;

const SCHEMA = object<Request>({ carers: carersField("Carers") }, ["carers"]);

export function ChangeCarers(): ReactElement {
  const { id: bookingId, etag, booking } = useBooking();
  const to = paths.booking(bookingId);

  async function save(body: Request, header: Guards): Promise<Saved> {
    await api.PUT("/bookings/{bookingId}/carers", { params: { path: { bookingId }, header }, body });
    return { to, message: "The carers are saved." };
  }

  return (
    <BookingPage title="Name the carers" operation="setBookingCarers">
      <Form
        schema={SCHEMA}
        stored={{ carers: booking.carers }}
        etag={etag}
        button="Save the carers"
        cancel={to}
        save={save}
      />
    </BookingPage>
  );
}
