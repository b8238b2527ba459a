import type { ReactElement } from "react";
import { api } from "../../api/client";
import { useBooking } from "../../api/read";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { formFor } from "../../forms/schema";
import { BookingPage } from "./BookingPage";

export function Recommend(): ReactElement {
  const { id: bookingId, etag, booking, forms } = useBooking();

  async function save(body: Api["RecommendationRecord"], header: Guards): Promise<Saved> {
    await api.POST("/bookings/{bookingId}/recommendation", { params: { path: { bookingId }, header }, body });
    return {
      to: `/sittings/${booking.sittingId}`,
      message: "The recommendation is recorded. It goes to the decision maker with the minutes.",
    };
  }

  return (
    <BookingPage title="Record the recommendation" operation="recordRecommendation">
      <Form
        schema={formFor(forms, "recordRecommendation") ?? {}}
        etag={etag}
        button="Record the recommendation"
        cancel={`/bookings/${bookingId}`}
        save={save}
      />
    </BookingPage>
  );
}
