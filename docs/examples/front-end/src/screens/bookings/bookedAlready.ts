import { all, api } from "../../api/client";
import { day, nameOf } from "../../format";

/** Says which of these children are on another agenda with the same request. The server refuses a second booking on one sitting. */
export async function bookedAlready(caseIds: string[], requestType: string, sittingId: string): Promise<string[]> {
  const caseId = caseIds.length === 1 ? caseIds[0] : undefined;
  const listed = await all((page) =>
    api.GET("/bookings", { params: { query: { ...page, caseId, requestType: [requestType], status: ["listed"] } } }),
  );
  return listed
    .filter((booking) => caseIds.includes(booking.caseId) && booking.sittingId !== sittingId)
    .map(
      ({ child, heldOn }) =>
        `${nameOf(child)} is already booked for this request on ${day(heldOn)}. To change the day, that booking can be moved.`,
    );
}
