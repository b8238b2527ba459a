import type { ReactElement } from "react";
import { all, api, body } from "../../api/client";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { nameOf } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, fieldsOf, longText, type Schema, without } from "../../forms/schema";
import { paths } from "../../paths";
import { WhatCorrectingDoes } from "../bookings/CorrectDecision";
import { withCarers } from "../item/outcomes";

type Decision = Api["DecisionView"];

export function CorrectUrgentDecision(): ReactElement {
  const path = { decisionId: useId() };
  const decision = useRead("decision", () => body(api.GET("/decisions/{decisionId}", { params: { path } })));
  return (
    <Page
      title="Correct a decision outside panel"
      caption={nameOf(decision.child)}
      back={[paths.child(decision.caseId), nameOf(decision.child)]}
    >
      <Offered by={decision} operation="correctDecision">
        <WhatCorrectingDoes what="decision" />
        <p className="narrow">
          If the decision was about another child or request,{" "}
          <Link to={paths.withdrawDecision(decision.id)}>withdraw it instead</Link>.
        </p>
        <Outcomes decision={decision} />
      </Offered>
    </Page>
  );
}

function Outcomes({ decision }: { decision: Decision }): ReactElement {
  const { id, caseId } = decision;
  const to = paths.child(caseId);
  const { outcomes } = useRead("form", async () => {
    const own = await all((page) => api.GET("/decisions", { params: { query: { ...page, caseId } } }));
    const query = { requestType: own.find((one) => one.id === id)?.requestType ?? "" };
    return body(api.GET("/cases/{caseId}/urgent-decision-form", { params: { path: { caseId }, query } }));
  });

  function form(outcome: string): ReactElement {
    const offered: Schema = outcomes.find(({ code }) => code === outcome)?.schema ?? {};
    const own = without<Api["UrgentDecisionRecord"]>(offered, "caseId", "requestType", "panel", "reason");
    const schema: Schema = {
      ...own,
      properties: { ...fieldsOf(own), reason: longText("What was wrong?") },
      required: [...new Set([...(own.required ?? []), "reason"])],
    };

    async function save(
      { reason, ...answers }: Api["DecisionRecord"] & Api["ChangeReason"],
      header: Guards,
    ): Promise<Saved> {
      const params = { path: { decisionId: id }, header };
      const request = { reason, decision: withCarers(own, answers) };
      const { findings } = await body(api.POST("/decisions/{decisionId}/correction", { params, body: request }));
      return { to, message: "The decision is corrected.", warnings: findings };
    }

    return (
      <Form
        name={outcome}
        schema={schema}
        stored={answersOf(own, { ...decision })}
        within="/decision"
        etag={decision.etag}
        button="Save the correction"
        cancel={to}
        save={save}
      />
    );
  }

  return (
    <Choice
      title="What was decided?"
      choices={outcomes.map(({ code, label }) => [code, label])}
      suggested={decision.outcome}
      empty="The council's policy does not let anyone decide this request outside panel."
    >
      {form}
    </Choice>
  );
}
