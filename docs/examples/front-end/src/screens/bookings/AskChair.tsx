import type { ReactElement } from "react";
import { useBooking } from "../../api/read";
import { day } from "../../format";
import { ActionForm } from "../children/AgreeAction";
import { BookingPage } from "./BookingPage";

export function AskChair(): ReactElement {
  const { booking, heldOn } = useBooking();
  return (
    <BookingPage title="Ask the chair">
      <p className="narrow">The chair gets a task about this booking. You find the answer under My work.</p>
      <ActionForm
        post="panel_chair"
        booking={booking}
        question="What do you ask for, and why?"
        opening={`About the sitting of ${day(heldOn)}: `}
        button="Send to the chair"
      />
    </BookingPage>
  );
}
