import type { ReactElement } from "react";
import { all, api, body } from "../../api/client";
import { choices, council, panelName } from "../../api/council";
import { useId, useRead, useSitting } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { day } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { formFor, without } from "../../forms/schema";
import { ChildPage } from "./ChildPage";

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
        {(requestType) => <Sittings requestType={requestType} />}
      </Choice>
    </ChildPage>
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

function Details({ requestType, sittingId }: { requestType: string; sittingId: string }): ReactElement {
  const caseId = useId();
  const { sitting, forms, notOffered } = useSitting(sittingId);

  async function save(answers: Api["BookingCreate"], header: Guards): Promise<Saved> {
    const { id, booking } = await body(
      api.POST("/bookings", { params: { header }, body: { ...answers, caseId, sittingId, requestType } }),
    );
    return {
      to: `/bookings/${id}`,
      message: booking.status === "listed" ? "The child is booked." : "The child is on the waiting list.",
    };
  }

  return (
    <Offered by={{ ...sitting, notOffered }} operation="createBooking">
      <Form
        schema={without(formFor(forms, "createBooking") ?? {}, "caseId", "sittingId", "requestType")}
        uiSchema={{ "ui:options": { folded: ["requestedBy", "about", "waitIfFull"] } }}
        button="Book"
        cancel={`/children/${caseId}`}
        save={save}
      />
    </Offered>
  );
}
