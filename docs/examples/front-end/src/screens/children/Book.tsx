import type { ReactElement } from "react";
import { all, api, body } from "../../api/client";
import { choices, council, panelName } from "../../api/council";
import { useId, useRead, useSitting } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { day, nameOf } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, type Fields, fieldsOf, without } from "../../forms/schema";
import { ChildPage } from "./ChildPage";

const ALONE = "alone";
const SIBLINGS = {
  sameCarers: { type: "boolean", title: "Is the request about the same carers for both children?" },
} satisfies Fields<Api["BookingCreate"]>;

export function Book(): ReactElement {
  // A panel without a list of its own hears every type of request.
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
        {(requestType) => <Siblings requestType={requestType} />}
      </Choice>
    </ChildPage>
  );
}

function useBookingForm(query: { requestType: string; sittingId?: string }): Api["BookingForm"] {
  const caseId = useId();
  return useRead(JSON.stringify(query), () =>
    body(api.GET("/cases/{caseId}/booking-form", { params: { path: { caseId }, query } })),
  );
}

/** Siblings share one place, so a child can join a sibling on a sitting that is full. */
function Siblings({ requestType }: { requestType: string }): ReactElement {
  const caseId = useId();
  const { bookedSiblings } = useBookingForm({ requestType });
  const others = useRead("bookings", () =>
    all((page) => api.GET("/bookings", { params: { query: { ...page, status: ["listed"] } } })),
  ).filter((booking) => bookedSiblings?.includes(booking.caseId) ?? booking.caseId !== caseId);
  const alone = <Sittings requestType={requestType} />;
  if (others.length === 0) return alone;
  const siblings: Choices = others.map(({ id, child, heldOn }) => [id, `With ${nameOf(child)} on ${day(heldOn)}`]);

  function details(code: string): ReactElement {
    const sibling = others.find(({ id }) => id === code);
    return sibling ? <Details requestType={requestType} sittingId={sibling.sittingId} withBookingId={code} /> : alone;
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

function Sittings({ requestType }: { requestType: string }): ReactElement {
  const sittings = useRead(requestType, async () => {
    const { sitting } = await body(api.GET("/next-free-sitting", { params: { query: { requestType } } }));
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
      suggested={sittings[0]?.id}
      empty="No sitting has room for this request in time for its papers. Ask the panel administrator to schedule one."
    >
      {(sittingId) => <Details requestType={requestType} sittingId={sittingId} />}
    </Choice>
  );
}

function Details(request: Pick<Api["BookingCreate"], "requestType" | "sittingId" | "withBookingId">): ReactElement {
  const caseId = useId();
  const { requestType, sittingId, withBookingId } = request;
  const { sitting, notOffered } = useSitting(sittingId);
  const whole = useBookingForm({ requestType, sittingId }).schema ?? {};
  const form = without<Api["BookingCreate"]>(whole, "caseId", "sittingId", "requestType");
  const joint = { ...SIBLINGS, ...fieldsOf(without<Api["BookingCreate"]>(form, "session")) };
  const schema = withBookingId ? { ...form, properties: joint } : form;

  async function save(answers: Api["BookingCreate"], header: Guards): Promise<Saved> {
    // Without it the server would choose.
    if (fieldsOf(schema).session && !answers.session) throw mistake("/session", "Choose the session.");
    const { id, booking } = await body(
      api.POST("/bookings", { params: { header }, body: { ...answers, ...request, caseId } }),
    );
    return {
      to: `/bookings/${id}`,
      message: booking.status === "listed" ? "The child is booked." : "The child is on the waiting list.",
    };
  }

  return (
    <Offered by={{ ...sitting, notOffered }} operation="createBooking">
      <Form
        schema={schema}
        uiSchema={{ "ui:options": { folded: ["requestedBy", "about", "waitIfFull"] } }}
        button="Book"
        cancel={`/children/${caseId}`}
        save={save}
      />
    </Offered>
  );
}
