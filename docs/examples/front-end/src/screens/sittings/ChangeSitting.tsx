import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, useSitting } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, type Choices, date, longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { ARRANGEMENTS } from "./arrangements";
import { SittingPage } from "./SittingPage";

const WAYS: Choices = [
  ["change", "Change its date, time or place"],
  ["cancel", "Cancel it. Its children then need another sitting."],
];
const CHANGE = object<Api["SittingUpdate"]>(
  { heldOn: date("Date"), ...ARRANGEMENTS, reason: longText("Reason", "A new date needs a reason.") },
  ["heldOn"],
);
const CANCEL = object<Api["SittingUpdate"]>({ reason: longText("Reason") }, ["reason"]);

export function ChangeSitting(): ReactElement {
  const { id: sittingId, etag, sitting, notOffered } = useSitting(useId());
  const to = paths.sitting(sittingId);
  const stored = answersOf(CHANGE, { ...sitting, reason: null });

  async function send(change: Api["SittingUpdate"], header: Guards, message: string): Promise<Saved> {
    const { findings } = await body(
      api.PATCH("/sittings/{sittingId}", { params: { path: { sittingId }, header }, body: change }),
    );
    return { to, message, warnings: findings };
  }

  function change(answers: Api["SittingUpdate"], header: Guards): Promise<Saved> {
    const clear = Object.keys(ARRANGEMENTS).filter((name) => name in stored && !(name in answers));
    return send({ ...answers, clear }, header, "The sitting is changed.");
  }

  function cancel(answers: Api["SittingUpdate"], header: Guards): Promise<Saved> {
    return send({ ...answers, status: "cancelled" }, header, "The sitting is cancelled.");
  }

  return (
    <SittingPage title="Move or cancel the sitting">
      <Offered by={{ ...sitting, notOffered }} operation="updateSitting">
        <Choice title="What happens to the sitting?" choices={WAYS} suggested="change" empty="">
          {(way) =>
            way === "cancel" ? (
              <Form name={way} schema={CANCEL} etag={etag} button="Cancel the sitting" cancel={to} save={cancel} />
            ) : (
              <Form
                schema={CHANGE}
                stored={stored}
                etag={etag}
                button="Save the sitting"
                cancel={to}
                asksIfUnusual
                save={change}
              />
            )
          }
        </Choice>
      </Offered>
    </SittingPage>
  );
}
