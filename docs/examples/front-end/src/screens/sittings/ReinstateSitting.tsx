import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useId, useSitting } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { SittingPage } from "./SittingPage";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("Why does it take place after all?") }, ["reason"]);

export function ReinstateSitting(): ReactElement {
  const { id: sittingId, etag, sitting, notOffered } = useSitting(useId());
  const to = paths.sitting(sittingId);

  async function save(answers: Api["ChangeReason"], header: Guards): Promise<Saved> {
    const params = { path: { sittingId }, header };
    const { findings } = await body(api.POST("/sittings/{sittingId}/reinstatement", { params, body: answers }));
    return { to, message: "The sitting is reinstated.", warnings: findings };
  }

  return (
    <SittingPage title="Reinstate the sitting">
      <Offered by={{ ...sitting, notOffered }} operation="reinstateSitting">
        <p className="narrow">
          Its children return to the agenda, except those who were moved, withdrawn or booked again, and those whose
          case is closed.
        </p>
        <Form schema={SCHEMA} etag={etag} button="Reinstate the sitting" cancel={to} save={save} />
      </Offered>
    </SittingPage>
  );
}
