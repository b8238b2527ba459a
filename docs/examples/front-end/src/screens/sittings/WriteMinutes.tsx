import type { ReactElement } from "react";
import { api } from "../../api/client";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, longText, object } from "../../forms/schema";
import type { Address } from "../../paths";
import { MinutesPage } from "./MinutesPage";

type Texts = Record<string, string | undefined>;

export function WriteMinutes(): ReactElement {
  return (
    <MinutesPage title="Write the minutes" operation="updateMinutes">
      {(view, to) => <General view={view} to={to} />}
    </MinutesPage>
  );
}

/** Edits the opening and the closing, and the notes on children whose booking has moved away and so has no agenda item here. */
function General({ view, to }: { view: Api["MinutesView"]; to: Address }): ReactElement {
  const moved = view.entries.filter(({ number }) => !number);
  const schema = object<Texts>({
    opening: longText("Opening"),
    closing: longText("Closing"),
    ...Object.fromEntries(
      moved.map(({ bookingId, childName }) => [bookingId, longText(`What was said about ${childName}`)]),
    ),
  });
  const notes = Object.fromEntries(moved.map(({ bookingId, discussion }) => [bookingId, discussion]));

  async function save(answers: Texts, header: Guards): Promise<Saved> {
    // Null removes a text that the user has emptied.
    const entries = moved.map(({ bookingId }) => ({ bookingId, discussion: answers[bookingId] ?? null }));
    const body = { opening: answers.opening ?? null, closing: answers.closing ?? null, entries };
    await api.PATCH("/minutes/{minutesId}", { params: { path: { minutesId: view.id }, header }, body });
    return { to, message: "The minutes are saved." };
  }

  const stored = answersOf(schema, { ...view, ...notes });
  return <Form schema={schema} stored={stored} etag={view.etag} button="Save the minutes" cancel={to} save={save} />;
}
