import type { ReactElement } from "react";
import { api } from "../../api/client";
import { useBooking } from "../../api/read";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { formFor } from "../../forms/schema";
import { paths } from "../../paths";
import { BookingPage } from "./BookingPage";

export function GiveAdvice(): ReactElement {
  const { id: bookingId, forms } = useBooking();
  const to = paths.booking(bookingId);

  async function save(body: Api["LegalAdviceRecord"], header: Guards): Promise<Saved> {
    await api.POST("/bookings/{bookingId}/legal-advice", { params: { path: { bookingId }, header }, body });
    return { to, message: "The legal advice is recorded." };
  }

  return (
    <BookingPage title="Record legal advice" operation="recordLegalAdvice">
      <Form schema={formFor(forms, "recordLegalAdvice") ?? {}} button="Record the advice" cancel={to} save={save} />
    </BookingPage>
  );
}
