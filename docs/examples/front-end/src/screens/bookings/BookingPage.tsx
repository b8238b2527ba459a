import type { ReactElement, ReactNode } from "react";
import { label } from "../../api/council";
import { useBooking } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { nameOf } from "../../format";
import { paths } from "../../paths";

/** The frame of a form about the booking in the address. */
export function BookingPage({
  title,
  operation,
  children,
}: {
  title: string;
  operation?: Api["Operation"];
  children: ReactNode;
}): ReactElement {
  const { id, booking, notOffered } = useBooking();
  return (
    <Page
      title={title}
      caption={`${nameOf(booking.child)} · ${label("request_types", booking.requestType)}`}
      back={[paths.booking(id), "Booking"]}
    >
      {operation ? (
        <Offered by={{ ...booking, notOffered }} operation={operation}>
          {children}
        </Offered>
      ) : (
        children
      )}
    </Page>
  );
}
