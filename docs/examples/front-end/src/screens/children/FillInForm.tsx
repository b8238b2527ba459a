import type { ReactElement } from "react";
import { useLocation } from "react-router";
import { all, api, body } from "../../api/client";
import { useId, useOverview, usePolicy, useRead } from "../../api/read";
import { Link } from "../../components/links";
import { day } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import type { Values } from "../../forms/schema";
import { paths } from "../../paths";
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
  const to = paths.child(caseId);
  const { schema } = useRead(form, () => body(api.GET("/forms/{form}", { params: { path: { form } } })));
  const earlier = useOverview().formSubmissions?.filter((one) => one.form === form) ?? [];
  // The state names the list from which the user came. The link below passes it on.
  const { state } = useLocation();

  async function save({ refuseIfUnusual, ...content }: Values, header: Guards): Promise<Saved> {
    const { check, warnings } = await body(
      api.POST("/cases/{caseId}/form-submissions", {
        params: { path: { caseId }, header },
        body: { form, content, refuseIfUnusual: !!refuseIfUnusual },
      }),
    );
    return { to, message: "The form is saved.", warnings: [...warnings, ...check.findings] };
  }

  return (
    <>
      {earlier.length > 0 && (
        <div className="govuk-inset-text narrow">
          <p>This child has such a form already. To add what is missing, open it instead of filling in a new one:</p>
          {earlier.map(({ id, createdAt }, index) => (
            <p key={id}>
              <Link to={paths.changeForm(id)} state={state}>
                Form {index + 1}, filled in on {day(createdAt)}
              </Link>
            </p>
          ))}
        </div>
      )}
      <Form
        name={form}
        schema={schema}
        within="/content"
        button="Save the form"
        cancel={to}
        asksIfUnusual
        save={save}
      />
    </>
  );
}
