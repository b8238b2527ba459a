import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useFacts, useId, useOverview } from "../../api/read";
import type { Api } from "../../api/types";
import { inWords } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { longText, object } from "../../forms/schema";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";

const SCHEMA = object<Api["ChangeReason"]>({ reason: longText("Why is it taken back?") }, ["reason"]);

export function WithdrawFact(): ReactElement {
  const labels = new Map(useFacts().map(({ name, label }) => [name, label]));
  const entered = useOverview().facts.filter(({ operations }) => operations.includes("withdrawCaseFact"));
  return (
    <ChildPage title="Take back a fact" operation="putCaseFact">
      <p className="narrow">
        Use this for a fact that was entered by mistake. It is then not known again, unless other records give it.
      </p>
      <Choice
        title="Which fact?"
        choices={entered.map(({ name }) => [name, labels.get(name) ?? inWords(name)])}
        empty="Staff have entered no fact for this child."
      >
        {(name) => entered.filter((fact) => fact.name === name).map((fact) => <Why key={name} fact={fact} />)}
      </Choice>
    </ChildPage>
  );
}

function Why({ fact }: { fact: Api["CaseFactView"] }): ReactElement {
  const path = { caseId: useId(), fact: fact.name };
  const to = paths.child(path.caseId);

  async function save(reason: Api["ChangeReason"], header: Guards): Promise<Saved> {
    await body(api.POST("/cases/{caseId}/facts/{fact}/withdrawal", { params: { path, header }, body: reason }));
    return { to, message: "The fact is taken back." };
  }

  return <Form name={fact.name} schema={SCHEMA} etag={fact.etag} button="Take back the fact" cancel={to} save={save} />;
}
