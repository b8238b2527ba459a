import type { ReactElement } from "react";
import { all, api } from "../../api/client";
import { label } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Table } from "../../components/Table";
import { Tag } from "../../components/Tag";
import { day, nameOf } from "../../format";
import { paths } from "../../paths";

type Booking = Api["BookingSummary"];

const UNHEARD: Booking["status"][] = ["listed", "removed_from_list", "deferred"];

/** The bookings of the user's children that the panel has still to hear, the next one first. */
export function useComingBookings(): Booking[] {
  return useRead("bookings", () =>
    all((page) => api.GET("/bookings", { params: { query: { ...page, status: UNHEARD } } })),
  ).toSorted((one, other) => one.heldOn.localeCompare(other.heldOn));
}

export function isCalledOff({ sittingStatus }: Booking): boolean {
  return sittingStatus !== "scheduled" && sittingStatus !== "held";
}

/** A social worker learns here that a sitting is cancelled, or that a booking has moved. */
export function ComingBookings({ rows }: { rows: Booking[] }): ReactElement {
  return (
    <section id="bookings" tabIndex={-1}>
      <h2>My children at panel</h2>
      <Table
        rows={rows}
        empty="None of your children is booked."
        idOf={({ id }) => id}
        columns={{
          Request: ({ id, requestType }) => <Link to={paths.booking(id)}>{label("request_types", requestType)}</Link>,
          Child: ({ caseId, child }) => <Link to={paths.child(caseId)}>{nameOf(child)}</Link>,
          Sitting: ({ sittingId, heldOn, movedFromId }) => (
            <>
              <Link to={paths.sitting(sittingId)}>{day(heldOn)}</Link>
              {movedFromId && <span className="quiet">Moved here from another sitting</span>}
            </>
          ),
          Status: (booking) =>
            isCalledOff(booking) ? (
              <span className="late">The sitting is cancelled. The administrator will move the booking.</span>
            ) : (
              <Tag status={booking.status} />
            ),
        }}
      />
    </section>
  );
}
