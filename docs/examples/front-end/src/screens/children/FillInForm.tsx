import type { ReactElement } from "react";
import { all, api, body } from "../../api/client";
import { useId, usePolicy, useRead } from "../../api/read";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import type { Values } from "../../forms/schema";
import { ChildPage } from "./ChildPage";

export function FillInForm(): ReactElement {
  const forms = usePolicy("forms about a case", () =>
    all((page) => api.GET("/forms", { params: { query: { ...page, about: "case" } } })),
  );
  return (
    <ChildPage title="Fill in a form" operation="submitForm">
      <Choice
        title="Which form?"
        choices={forms.map(({ code, title }) => [code, title])}
        empty="The council's policy has no forms."
      >
        {(form) => <Questions form={form} />}
      </Choice>
    </ChildPage>
  );
}

function Questions({ form }: { form: string }): ReactElement {
  const caseId = useId();
  const to = `/children/${caseId}`;
  const { schema } = useRead(form, () => body(api.GET("/forms/{form}", { params: { path: { form } } })));

  async function save(content: Values, header: Guards): Promise<Saved> {
    const { check } = await body(
      api.POST("/cases/{caseId}/form-submissions", { params: { path: { caseId }, header }, body: { form, content } }),
    );
    return { to, message: "The form is saved.", warnings: check.findings };
  }

  return <Form name={form} schema={schema} within="/content" button="Save the form" cancel={to} save={save} />;
}
