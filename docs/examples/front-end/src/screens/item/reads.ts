// The records that the screen of one agenda item reads.
import { all, api, body } from "../../api/client";
import { useBooking, useId, useRead, useSitting } from "../../api/read";
import { nullOn } from "../../api/refusal";
import type { Api } from "../../api/types";
import { useAgenda } from "../sittings/Sitting";

export interface Item {
  view: Api["BookingView"];
  hearing: Api["HearingView"];
  sitting: Api["SittingView"];
  agenda: Api["AgendaEntry"][];
  /** The siblings who are heard with the child. */
  siblings: Api["AgendaEntry"][];
  minutes: Api["MinutesView"] | null;
}

export function useHearing(): Api["HearingView"] {
  const bookingId = useId();
  return useRead("hearing", () => body(api.GET("/bookings/{bookingId}/hearing", { params: { path: { bookingId } } })));
}

export function useDecision(decisionId: string): Api["DecisionView"] {
  return useRead(decisionId, () => body(api.GET("/decisions/{decisionId}", { params: { path: { decisionId } } })));
}

export function useItem(): Item {
  const view = useBooking();
  const { sittingId } = view.booking;
  const hearing = useHearing();
  const { sitting } = useSitting(sittingId);
  const agenda = useAgenda(sittingId).entries;
  const minutes = useRead("minutes", () => latestMinutes(sittingId).catch(nullOn(403)));
  const siblings = agenda.filter(({ bookingId }) => hearing.siblingBookingIds.includes(bookingId));
  return { view, hearing, sitting, agenda, siblings, minutes };
}

export async function latestMinutes(sittingId: string): Promise<Api["MinutesView"] | null> {
  const path = { sittingId };
  const revisions = await all((query) => api.GET("/sittings/{sittingId}/minutes", { params: { path, query } }));
  const minutesId = revisions.toSorted((one, other) => other.revision - one.revision)[0]?.id;
  return minutesId ? body(api.GET("/minutes/{minutesId}", { params: { path: { minutesId } } })) : null;
}
