import type { ReactElement } from "react";
import { useLocation } from "react-router";
import { api } from "../../api/client";
import { label } from "../../api/council";
import { useId } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { preselected } from "../../forms/Choice";
import { Form, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";

const SCHEMA = object<Api["RecordsConfirm"]>({ reason: longText("Why are the records right?") }, ["reason"]);
const QUESTIONS = paths.weeklyList({ list: "questions" });

export function ConfirmRecords(): ReactElement {
  const caseId = useId();
  const code = preselected(useLocation().pathname) ?? "";

  async function save(answers: Api["RecordsConfirm"]): Promise<Saved> {
    await api.POST("/cases/{caseId}/confirmation", { params: { path: { caseId } }, body: { ...answers, code } });
    return { to: QUESTIONS, message: "The records are confirmed." };
  }

  return (
    <ChildPage title="Confirm the records">
      {code ? (
        <>
          <p>
            The question: {label("findings", code)}. If the records are wrong, correct them instead: in{" "}
            <Link to={paths.history(caseId)}>the history</Link>, or in your case system.
          </p>
          <Form name={code} schema={SCHEMA} button="Confirm the records" cancel={QUESTIONS} save={save} />
        </>
      ) : (
        <p>
          Choose the question on <Link to={QUESTIONS}>the weekly list</Link>.
        </p>
      )}
    </ChildPage>
  );
}
