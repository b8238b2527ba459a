import type { ReactElement } from "react";
import { api } from "../../api/client";
import type { Api } from "../../api/types";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import type { Address } from "../../paths";
import { MinutesPage } from "./MinutesPage";

const SCHEMA = object<Api["MinutesDraft"]>({ reason: longText("What needs correcting?") }, ["reason"]);

export function CorrectMinutes(): ReactElement {
  return (
    <MinutesPage title="Correct the minutes" operation="draftMinutes">
      {form}
    </MinutesPage>
  );
}

function form({ minutes: { sittingId } }: Api["MinutesView"], to: Address): ReactElement {
  async function save(body: Api["MinutesDraft"], header: Guards): Promise<Saved> {
    await api.POST("/sittings/{sittingId}/minutes", { params: { path: { sittingId }, header }, body });
    return { to, message: "A new draft is ready. The chair must approve it." };
  }

  return <Form schema={SCHEMA} button="Start a new draft" cancel={to} save={save} />;
}
