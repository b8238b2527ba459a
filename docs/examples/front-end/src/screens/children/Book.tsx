import type { ReactElement } from "react";
import { all, api, body } from "../../api/client";
import { choices, council, panelName } from "../../api/council";
import { useId, useRead } from "../../api/read";
import { UrgentDecision } from "../../components/UrgentDecision";
import { day, nameOf } from "../../format";
import { Choice } from "../../forms/Choice";
import type { Choices } from "../../forms/schema";
import { BookingDetails, useBookingForm } from "./BookingDetails";
import { ChildPage } from "./ChildPage";

const ALONE = "alone";

export function Book(): ReactElement {
  // A panel that lists no `requestTypes` hears every type of request.
  const hearsAll = council.panels.some(({ requestTypes }) => requestTypes.length === 0);
  const requests = choices(
    "request_types",
    hearsAll ? undefined : council.panels.flatMap(({ requestTypes }) => requestTypes),
  );
  return (
    <ChildPage title="Book a panel" operation="createBooking">
      <Choice
        title="What is the panel asked to consider?"
        choices={requests}
        empty="The council's policy has no panel."
      >
        {(requestType) => <Request requestType={requestType} />}
      </Choice>
    </ChildPage>
  );
}

function Request({ requestType }: { requestType: string }): ReactElement {
  return (
    <>
      <UrgentDecision decision={useBookingForm({ requestType }).urgentDecision} />
      <Siblings requestType={requestType} />
    </>
  );
}

/** Offers the booked siblings' sittings. Siblings share one slot, so a child can join a sibling even if the sitting is full. */
function Siblings({ requestType }: { requestType: string }): ReactElement {
  const caseId = useId();
  const { bookedSiblings, asOf } = useBookingForm({ requestType });
  const others = useRead("bookings", () =>
    all((page) => api.GET("/bookings", { params: { query: { ...page, status: ["listed"] } } })),
  ).filter(
    (booking) => bookedSiblings?.includes(booking.caseId) ?? (booking.caseId !== caseId && booking.heldOn >= asOf),
  );
  const alone = <Sittings requestType={requestType} />;
  if (others.length === 0) return alone;
  const note = bookedSiblings ? "" : " (not recorded as a brother or sister)";
  const siblings: Choices = others.map(({ id, child, heldOn }) => [
    id,
    `With ${nameOf(child)} on ${day(heldOn)}${note}`,
  ]);

  function details(code: string): ReactElement {
    const sibling = others.find(({ id }) => id === code);
    return sibling ? (
      <BookingDetails requestType={requestType} sittingId={sibling.sittingId} sibling={sibling} />
    ) : (
      alone
    );
  }

  return (
    <Choice
      name="sibling"
      title="Is the child heard together with a brother or sister?"
      choices={[[ALONE, "No, or they are not booked yet"], ...siblings]}
      suggested={ALONE}
      empty=""
    >
      {details}
    </Choice>
  );
}

/** Offers the sittings. For an urgent decision, that can include a sitting whose papers are already due. */
function Sittings({ requestType }: { requestType: string }): ReactElement {
  const { offeredSitting } = useBookingForm({ requestType });
  const sittings = useRead(requestType, async () => {
    const { sitting } = offeredSitting
      ? await body(api.GET("/sittings/{sittingId}", { params: { path: { sittingId: offeredSitting.id } } }))
      : await body(api.GET("/next-free-sitting", { params: { query: { requestType } } }));
    if (!sitting) return [];
    return all((page) =>
      api.GET("/sittings", {
        params: { query: { ...page, panel: sitting.panel, heldFrom: sitting.heldOn, status: ["scheduled"] } },
      }),
    );
  });
  return (
    <Choice
      name="sitting"
      title="Which sitting?"
      choices={sittings.map(({ id, heldOn, panel }) => [id, `${day(heldOn)}, ${panelName(panel)}`])}
      suggested={offeredSitting?.id ?? sittings[0]?.id}
      empty="No sitting has room for this request in time for its papers. Ask the panel administrator to schedule one."
    >
      {(sittingId) => <BookingDetails requestType={requestType} sittingId={sittingId} />}
    </Choice>
  );
}
