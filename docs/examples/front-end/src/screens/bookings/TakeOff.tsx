import type { ReactElement } from "react";
import { api } from "../../api/client";
import { can } from "../../api/council";
import { useBooking } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { BookingPage } from "./BookingPage";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("Reason") }, ["reason"]);
const WAYS: Choices<Api["Operation"]> = [
  ["deferBooking", "Put it off to a later sitting"],
  ["withdrawBooking", "Withdraw it: the panel no longer needs to hear it"],
];

export function TakeOff(): ReactElement {
  const { id: bookingId, etag, booking } = useBooking();
  const to = paths.booking(bookingId);
  const offered = WAYS.filter(([operation]) => booking.operations.includes(operation));

  function form(operation: Api["Operation"]): ReactElement {
    async function save(body: Api["ChangeReason"], header: Guards): Promise<Saved> {
      const path = operation === "deferBooking" ? "/bookings/{bookingId}/deferral" : "/bookings/{bookingId}/withdrawal";
      await api.POST(path, { params: { path: { bookingId }, header }, body });
      return { to, message: "The booking is off the agenda." };
    }
    return <Form schema={SCHEMA} etag={etag} button="Take it off the agenda" cancel={to} save={save} />;
  }

  return (
    <BookingPage title="Take off the agenda" operation={offered[0]?.[0] ?? "withdrawBooking"}>
      {!booking.operations.includes("moveBooking") && can("actions.write") && (
        <p className="narrow">
          If only the date has to change,{" "}
          <Link to={paths.askAdministrator(bookingId)}>ask the administrator to move it</Link>. The booking then keeps
          its papers.
        </p>
      )}
      <Choice title="What happens to the request?" choices={offered} empty="">
        {form}
      </Choice>
    </BookingPage>
  );
}
