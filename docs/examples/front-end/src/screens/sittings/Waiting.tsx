// The children of a cancelled sitting who still need another.
import type { ReactElement } from "react";
import { all, api } from "../../api/client";
import { label } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Link } from "../../components/links";
import { Table } from "../../components/Table";
import { nameOf } from "../../format";
import { paths } from "../../paths";

/**
 * The bookings that need another sitting. Open tasks identify them, because a booking stays deferred even if its child
 * is rebooked.
 */
export function useWaiting(sittingId: string): Api["BookingSummary"][] {
  return useRead("waiting", async () => {
    const [bookings, tasks] = await Promise.all([
      all((page) => api.GET("/bookings", { params: { query: { ...page, sittingId } } })),
      all((page) => api.GET("/tasks", { params: { query: { ...page, sittingId } } })),
    ]);
    const moves = tasks.filter(({ nextOperation }) => nextOperation === "moveBooking");
    return bookings.filter(({ id }) => moves.some(({ followUp }) => followUp.bookingId === id));
  });
}

export function Waiting({ sittingId }: { sittingId: string }): ReactElement {
  const bookings = useWaiting(sittingId);
  return (
    <section>
      <h2>Children who wait for another sitting</h2>
      <Table
        rows={bookings}
        empty="No child that you can see has an open task to find another sitting."
        columns={{
          Child: ({ id, child }) => <Link to={paths.booking(id)}>{nameOf(child)}</Link>,
          Request: ({ requestType }) => label("request_types", requestType),
        }}
      />
      <Button
        to={paths.moveBookings(sittingId)}
        when={bookings.some(({ operations }) => operations.includes("moveBooking"))}
        isMain
      >
        Move them to another sitting
      </Button>
    </section>
  );
}
