import type { ReactElement } from "react";
import { api } from "../../api/client";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { object, text } from "../../forms/schema";
import type { Address } from "../../paths";
import { MinutesPage } from "./MinutesPage";

const COMMENT = text(
  "What should be changed?",
  "The administrator gets this as a task. It is not part of the minutes. They may not be able to open every case, so say nothing here about a restricted child: change that item yourself.",
);
const SCHEMA = object<Api["MinutesReturn"]>({ comment: { ...COMMENT, maxLength: 2000 } }, ["comment"]);

export function SendBack(): ReactElement {
  return (
    <MinutesPage title="Send the draft back" operation="sendMinutesBack">
      {form}
    </MinutesPage>
  );
}

function form({ id: minutesId, etag }: Api["MinutesView"], to: Address): ReactElement {
  async function save(body: Api["MinutesReturn"], header: Guards): Promise<Saved> {
    await api.POST("/minutes/{minutesId}/return", { params: { path: { minutesId }, header }, body });
    return { to, message: "The draft is back with the administrator." };
  }

  return <Form schema={SCHEMA} etag={etag} button="Send it back" cancel={to} save={save} />;
}
