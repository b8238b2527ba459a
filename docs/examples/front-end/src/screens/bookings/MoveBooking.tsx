import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useBooking } from "../../api/read";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object, time } from "../../forms/schema";
import { paths } from "../../paths";
import { BookingPage } from "./BookingPage";
import { useSittingField } from "./otherSitting";

export function MoveBooking(): ReactElement {
  const view = useBooking();
  const { id: bookingId, etag } = view;
  const schema = object<Api["Relocation"]>(
    {
      sittingId: useSittingField(view),
      slotStartTime: time("Time"),
      reason: longText("Reason"),
    },
    ["sittingId", "reason"],
  );

  async function save(answers: Api["Relocation"], header: Guards): Promise<Saved> {
    const { id } = await body(
      api.POST("/bookings/{bookingId}/relocation", { params: { path: { bookingId }, header }, body: answers }),
    );
    return { to: paths.booking(id), message: "The booking is moved, with its papers." };
  }

  return (
    <BookingPage title="Move to another sitting" operation="moveBooking">
      <Form
        schema={schema}
        etag={etag}
        asksIfUnusual
        button="Move the booking"
        cancel={paths.booking(bookingId)}
        save={save}
      />
    </BookingPage>
  );
}
