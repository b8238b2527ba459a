import type { ReactElement } from "react";
import { api } from "../../api/client";
import { useTask } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { nameOf } from "../../format";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { fieldsOf, names, object } from "../../forms/schema";
import { paths } from "../../paths";
import { ADDRESSEES, lackedBy, NO_ADDRESSEE, readTask } from "./letters";

export function WriteLetter(): ReactElement {
  const task = useTask();
  const to = paths.task(task.id);
  const { text = false, facts: stated } = fieldsOf(task.schema);
  const lacksAddressee = lackedBy(task).includes(ADDRESSEES);
  const addressees = lacksAddressee && { [ADDRESSEES]: names("Who is the letter to?") };
  const facts = !!stated && { ...stated, properties: { ...fieldsOf(stated), ...addressees } };

  async function save(body: Api["LetterDraft"], header: Guards): Promise<Saved> {
    await api.PUT("/letters/{letterId}/draft", { params: { path: { letterId: task.id }, header }, body });
    if (lackedBy(await readTask(task.id)).length > 0)
      return { to, message: "The draft is saved, but is not complete." };
    return { to, message: "The letter is saved. Download it, post it, and then mark it as sent." };
  }

  return (
    <Page title="Write the letter" caption={nameOf(task)} back={[to, "Task"]}>
      <p>The letter already has the decision and its date. You can add your own words.</p>
      {lacksAddressee && <p className="govuk-inset-text">{NO_ADDRESSEE} Enter the name of each person who gets it.</p>}
      <Offered by={task.followUp} operation="draftLetter">
        <Form
          schema={object<Api["LetterDraft"]>({ text, facts }, lacksAddressee ? ["facts"] : [])}
          etag={task.etag}
          button="Save the letter"
          cancel={to}
          save={save}
        />
      </Offered>
    </Page>
  );
}
