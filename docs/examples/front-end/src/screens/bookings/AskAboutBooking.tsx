import type { ReactElement } from "react";
import { useBooking } from "../../api/read";
import { day } from "../../format";
import { ActionForm } from "../children/AgreeAction";
import { BookingPage } from "./BookingPage";

const POSTS = { chair: "panel_chair", administrator: "panel_administrator" };

export function AskAboutBooking({ whom }: { whom: keyof typeof POSTS }): ReactElement {
  const { booking, heldOn } = useBooking();
  return (
    <BookingPage title={`Ask the ${whom}`}>
      <p className="narrow">The {whom} gets a task about this booking. You find the answer under My work.</p>
      <ActionForm
        post={POSTS[whom]}
        booking={booking}
        question="What do you ask for, and why?"
        opening={`About the sitting of ${day(heldOn)}: `}
        button={`Send to the ${whom}`}
      />
    </BookingPage>
  );
}
