import type { ReactElement } from "react";
import { api } from "../../api/client";
import { useId, useSitting } from "../../api/read";
import { Offered } from "../../components/Offered";
import { Form, type Saved } from "../../forms/Form";
import { object } from "../../forms/schema";
import { paths } from "../../paths";
import { SittingPage } from "./SittingPage";

const SCHEMA = object<object>({});

export function WithdrawApologies(): ReactElement {
  const { id: sittingId, sitting } = useSitting(useId());
  const to = paths.sitting(sittingId);

  async function save(): Promise<Saved> {
    await api.DELETE("/sittings/{sittingId}/apologies", { params: { path: { sittingId } } });
    return { to, message: "Your apologies are taken back." };
  }

  return (
    <SittingPage title="Take back my apologies">
      <Offered by={sitting} operation="withdrawApologies">
        <p className="narrow">
          You are then expected at the sitting. A substitute whom you proposed loses its papers at once, so tell them.
        </p>
        <Form schema={SCHEMA} button="Take them back" cancel={to} save={save} />
      </Offered>
    </SittingPage>
  );
}
