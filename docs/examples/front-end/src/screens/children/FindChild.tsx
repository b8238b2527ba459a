import { type ReactElement, Suspense, useEffect, useState } from "react";
import { api } from "../../api/client";
import { usePages } from "../../api/read";
import type { Api } from "../../api/types";
import { Failure } from "../../components/Failure";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { List, useIsReturn } from "../../components/place";
import { Table } from "../../components/Table";
import { Tag } from "../../components/Tag";
import { day, nameOf } from "../../format";
import { date, isBlank, object, text, type Values } from "../../forms/schema";
import { SchemaForm } from "../../forms/SchemaForm";
import { paths } from "../../paths";

const SCHEMA = object<Api["CaseSearch"]>({
  name: text("Name", "Any word of the first or family name, or both."),
  reference: text("Reference"),
  dateOfBirth: date("Date of birth"),
});

interface Search {
  id: string;
  words: Api["CaseSearch"];
}

/** The last search, shown again when the user returns from a result. It can name a child, so it is kept only in memory. */
let lastSearch: Search | undefined;

export function FindChild(): ReactElement {
  const [search, setSearch] = useState(useIsReturn() ? lastSearch : undefined);
  const [values, setValues] = useState<Values>({ ...search?.words });
  useEffect(() => void (lastSearch = search), [search]);
  return (
    <Page title="Find a child">
      <p>Fill in any box. Leave them all empty to list the open cases that you can see.</p>
      <div className="search">
        <SchemaForm
          schema={SCHEMA}
          values={values}
          errors={[]}
          onChange={setValues}
          onSubmit={(words) => setSearch({ id: crypto.randomUUID(), words })}
        >
          <button className="govuk-button">Search</button>
        </SchemaForm>
      </div>
      <div aria-live="polite">
        <Failure key={search?.id}>
          <Suspense fallback={<p aria-busy>Searching…</p>}>{search && <Results {...search} />}</Suspense>
        </Failure>
      </div>
      <p>
        A restricted case is found only by those who have access to it, which the head of service can give.{" "}
        <Link to={paths.takeEmergencyAccess()}>Open a restricted case in an emergency</Link>
      </p>
    </Page>
  );
}

/** The search is in the request's body, so that no name is in a URL. */
function Results({ id, words }: Search): ReactElement {
  const children = usePages(id, (cursor) => {
    const params = { query: { cursor, limit: 25 } };
    return isBlank(words)
      ? api.GET("/cases", { params: { query: { ...params.query, status: ["open"] } } })
      : api.POST("/cases/searches", { params, body: words });
  });
  return (
    <List name="Search results">
      <Table
        rows={children}
        idOf={(child) => child.id}
        empty="No child that you can see matches. Check the spelling, or fill in fewer boxes."
        columns={{
          Child: (child) => <Link to={paths.child(child.id)}>{nameOf(child)}</Link>,
          Reference: ({ reference, kind }) => (kind === "carer" ? `${reference} (a carer)` : reference),
          "Date of birth": ({ dateOfBirth }) => day(dateOfBirth),
          Team: ({ team }) => team,
          Case: ({ status }) => <Tag status={status} />,
        }}
      />
    </List>
  );
}
