import type { ReactElement } from "react";
import { api } from "../../api/client";
import { useTask } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { nameOf } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { fieldsOf, object } from "../../forms/schema";

export function WriteLetter(): ReactElement {
  const task = useTask();
  const to = `/follow-ups/${task.id}`;
  const { text = false, facts = false } = fieldsOf(task.schema);

  async function save(body: Api["LetterDraft"], header: Guards): Promise<Saved> {
    await api.PUT("/letters/{letterId}/draft", { params: { path: { letterId: task.id }, header }, body });
    return { to, message: "The letter is saved. Download it, post it, and then mark it as sent." };
  }

  return (
    <Page title="Write the letter" caption={nameOf(task)} back={[to, "Task"]}>
      <p>The letter already has the decision and its date. You can add your own words.</p>
      <Offered by={task.followUp} operation="draftLetter">
        <Form
          schema={object<Api["LetterDraft"]>({ text, facts })}
          etag={task.etag}
          button="Save the letter"
          cancel={to}
          save={save}
        />
      </Offered>
    </Page>
  );
}
