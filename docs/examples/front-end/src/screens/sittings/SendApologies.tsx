import type { ReactElement } from "react";
import { api } from "../../api/client";
import { me } from "../../api/council";
import { useId, useSitting, useStaff } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object, oneOf } from "../../forms/schema";
import { paths } from "../../paths";
import { hasApologised } from "./OwnApologies";
import { SittingPage } from "./SittingPage";

export function SendApologies(): ReactElement {
  const detail = useSitting(useId());
  const to = paths.sitting(detail.id);
  const colleagues = useStaff().filter(([userId]) => userId !== me.subject);
  const isExcused = hasApologised(detail);
  const schema = object<Api["ApologiesCreation"]>(
    {
      substituteRef: oneOf(
        "Substitute for this sitting",
        colleagues,
        "They get its papers once the administrator agrees. If they are not in this list, name them in your message.",
      ),
      reason: longText("Message for the administrator", "It is not put in the minutes. Do not name a child."),
    },
    isExcused ? ["substituteRef"] : [],
  );

  async function save(body: Api["ApologiesCreation"], header: Guards): Promise<Saved> {
    await api.POST("/sittings/{sittingId}/apologies", { params: { path: { sittingId: detail.id }, header }, body });
    return { to, message: "Your apologies are sent. The administrator's answer will be on the sitting's page." };
  }

  return (
    <SittingPage title={isExcused ? "Propose a substitute" : "Send my apologies"}>
      <Offered by={detail.sitting} operation="sendApologies">
        <Form schema={schema} button="Send to the administrator" cancel={to} save={save} />
      </Offered>
    </SittingPage>
  );
}
