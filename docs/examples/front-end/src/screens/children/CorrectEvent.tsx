import type { ReactElement } from "react";
import { useParams } from "react-router";
import { api, body } from "../../api/client";
import { label } from "../../api/council";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, date, fieldsOf, object, type Values } from "../../forms/schema";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";
import { EVENTS } from "./events";

const withdrawnOn = date("Withdraw it from", "If it did not happen, give today's date. It then no longer counts.");

export function CorrectEvent(): ReactElement {
  const path = { caseId: useId(), careEventId: useParams().part ?? "" };
  const event = useRead("event", () =>
    body(api.GET("/cases/{caseId}/care-events/{careEventId}", { params: { path } })),
  );
  const to = paths.history(path.caseId);
  const { startedOn, ...others } = fieldsOf(EVENTS[event.kind]);
  const schema = object<Api["CareEventUpdate"]>({ startedOn, withdrawnOn, ...others }, ["startedOn"]);
  const stored = answersOf(schema, event);

  async function save(answers: Api["CareEventUpdate"], header: Guards): Promise<Saved> {
    const emptied = (before: unknown, now: unknown): string[] =>
      Object.keys(before ?? {}).filter((name) => (now as Values | undefined)?.[name] === undefined);
    const clear = [
      ...emptied(stored, answers).filter((name) => name !== "details"),
      ...emptied(stored.details, answers.details).map((name) => `details/${name}`),
    ];
    const { warnings } = await body(
      api.PATCH("/cases/{caseId}/care-events/{careEventId}", { params: { path, header }, body: { ...answers, clear } }),
    );
    return { to, message: answers.withdrawnOn ? "The record is withdrawn." : "The record is corrected.", warnings };
  }

  return (
    <ChildPage title="Correct a record">
      <h2 className="govuk-heading-m">{label("server", event.kind)}</h2>
      {event.source !== "api" && <p>This record came from your case system, so correct it there too.</p>}
      <Offered by={event} operation="updateCareEvent">
        <Form
          schema={schema}
          stored={stored}
          etag={event.etag}
          button="Save the correction"
          cancel={to}
          asksIfUnusual
          save={save}
        />
      </Offered>
    </ChildPage>
  );
}
