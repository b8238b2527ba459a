import type { ReactElement } from "react";
import { all, api } from "../../api/client";
import { choices } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { anyOf, date, fieldsOf, object, partOf, tick } from "../../forms/schema";
import type { Address } from "../../paths";
import { MinutesPage } from "./MinutesPage";

const UI = { "ui:options": { folded: ["distributedOn", "legalAdviceTaken", "chairConsent"] } };

export function SendMinutes(): ReactElement {
  return (
    <MinutesPage title="Send out the minutes" operation="distributeMinutes">
      {(view, to) => <Recipients view={view} to={to} />}
    </MinutesPage>
  );
}

function Recipients({ view, to }: { view: Api["MinutesView"]; to: Address }): ReactElement {
  const { id: minutesId, etag, minutes, missingRecipients } = view;
  const filter = { sittingId: minutes.sittingId, kind: ["distribution" as const], code: ["minutes"] };
  const tasks = useRead("tasks", () => all((page) => api.GET("/tasks", { params: { query: { ...page, ...filter } } })));
  // The tasks to send the minutes have the roles that the policy requires, and those that it suggests.
  const fields = tasks.map((task) => fieldsOf(task.schema).sentTo);
  const named = fields.flatMap((field) => (field?.default ?? []) as string[]);
  const required = [...new Set([...named, ...missingRecipients.map(({ role }) => role)])];
  const suggested = fields
    .flatMap((field) => (partOf(field, "")?.oneOf ?? []) as { const: string }[])
    .map((choice) => choice.const);
  const roles = choices("roles", [...required, ...suggested, ...minutes.sentTo, "social_worker", "team_manager"]);
  const schema = object<Api["MinutesDistribution"]>(
    {
      sentTo: { ...anyOf("Who gets the minutes?", roles), default: required },
      distributedOn: date("Date, if not today"),
      legalAdviceTaken: tick("Legal advice was taken on a recipient outside the panel"),
      chairConsent: tick("The chair consented to a recipient outside the panel"),
    },
    ["sentTo"],
  );

  async function save(body: Api["MinutesDistribution"], header: Guards): Promise<Saved> {
    await api.POST("/minutes/{minutesId}/distribution", { params: { path: { minutesId }, header }, body });
    return { to, message: "The minutes are recorded as sent." };
  }

  return (
    <>
      <p className="narrow">
        If your council has set up mail, staff in these roles get a link to the minutes. Otherwise, download the minutes
        and send them yourself.
      </p>
      <Form schema={schema} uiSchema={UI} etag={etag} button="Record as sent" cancel={to} save={save} />
    </>
  );
}
