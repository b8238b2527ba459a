import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { mistake, Refusal } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Page } from "../../components/Page";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object, text } from "../../forms/schema";
import { paths } from "../../paths";

const SCHEMA = object<Api["EmergencyAccess"]>(
  { reference: text("The child's reference"), reason: longText("What is the emergency?") },
  ["reference", "reason"],
);

async function save(answers: Api["EmergencyAccess"], header: Guards): Promise<Saved> {
  try {
    const { caseId } = await body(api.POST("/emergency-access", { params: { header }, body: answers }));
    return { to: paths.child(caseId), message: "You can read this case for 24 hours." };
  } catch (failure) {
    if (!(failure instanceof Refusal) || failure.status !== 404) throw failure;
    throw mistake("/reference", "No case that you may open has this reference. Check it, or ask the head of service.");
  }
}

export function TakeEmergencyAccess(): ReactElement {
  return (
    <Page title="Open a restricted case in an emergency" back={[paths.findChild(), "Find a child"]}>
      <p>
        If only a restriction keeps you out of a case, you can read it for 24 hours. The head of service gets a task to
        check your reason.
      </p>
      <Form schema={SCHEMA} button="Open the case" cancel={paths.findChild()} save={save} />
    </Page>
  );
}
