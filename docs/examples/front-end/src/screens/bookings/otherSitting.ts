// The form field that asks to which sitting a booking moves.
import { all, api } from "../../api/client";
import { useRead, useSitting } from "../../api/read";
import type { Api } from "../../api/types";
import { day } from "../../format";
import { oneOf, type Schema } from "../../forms/schema";

export function useSittingField({ booking, asOf, target }: Api["BookingView"]): Schema {
  const { panel } = useSitting(booking.sittingId).sitting;
  const sittings = useRead("sittings", () =>
    all((page) =>
      api.GET("/sittings", { params: { query: { ...page, panel, heldFrom: asOf, status: ["scheduled"] } } }),
    ),
  ).filter(({ id }) => id !== booking.sittingId);
  const suggestion = target ? `The policy suggests ${day(target.on)}.` : undefined;
  return oneOf(
    "Sitting",
    sittings.map(({ id, heldOn }) => [id, day(heldOn)]),
    sittings.length === 0 ? "No other sitting is scheduled. Schedule one first." : suggestion,
  );
}
