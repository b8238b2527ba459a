import type { ReactElement } from "react";
import { useParams } from "react-router";
import { api } from "../../api/client";
import { can } from "../../api/council";
import { useMinutes } from "../../api/read";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, fieldsOf, longText, object, type Values } from "../../forms/schema";
import { MinutesPage } from "./MinutesPage";

const GENERAL = object<Api["MinutesUpdate"]>({ opening: longText("Opening"), closing: longText("Closing") });
const ABOUT_CHILD = object<Api["MinutesItemUpdate"]>({
  discussion: longText("What was said"),
  privileged:
    can("minutes.privileged.read") && longText("Legally privileged text", "It is printed only in the restricted part."),
});

/** One part on each screen: a child's, if the address names a booking, or else the opening and closing. */
export function WriteMinutes(): ReactElement {
  const { part } = useParams();
  const entry = useMinutes()?.entries.find(({ bookingId }) => bookingId === part);
  return (
    <MinutesPage title="Write the minutes" about={entry?.childName} operation="updateMinutes">
      {(view, to) =>
        part && !entry ? <p>These minutes do not have this child.</p> : <Part view={view} entry={entry} to={to} />
      }
    </MinutesPage>
  );
}

function Part({
  view,
  entry,
  to,
}: {
  view: Api["MinutesView"];
  entry?: Api["MinutesItemView"];
  to: string;
}): ReactElement {
  const schema = entry ? ABOUT_CHILD : GENERAL;

  async function save(answers: Values, header: Guards): Promise<Saved> {
    // Null removes a text that the user has emptied.
    const texts = Object.fromEntries(Object.keys(fieldsOf(schema)).map((name) => [name, answers[name] ?? null]));
    const body: Api["MinutesUpdate"] = entry ? { entries: [{ bookingId: entry.bookingId, ...texts }] } : texts;
    await api.PATCH("/minutes/{minutesId}", { params: { path: { minutesId: view.id }, header }, body });
    return { to, message: "The minutes are saved." };
  }

  const stored = answersOf(schema, { ...(entry ?? view) });
  return (
    <Form
      schema={schema}
      uiSchema={{ discussion: { "ui:options": { rows: 12 } } }}
      stored={stored}
      etag={view.etag}
      button="Save the minutes"
      cancel={to}
      save={save}
    />
  );
}
