import type { ReactElement } from "react";
import { Link } from "react-router";
import { all, api } from "../../api/client";
import { useRead } from "../../api/read";
import { Page } from "../../components/Page";
import { count } from "../../format";

export function RestrictedCases(): ReactElement {
  const cases = useRead("cases", () => all((page) => api.GET("/restricted-cases", { params: { query: page } })));
  const sorted = cases.toSorted((one, other) => one.reference.localeCompare(other.reference, "en", { numeric: true }));
  return (
    <Page title="Restricted and sealed cases" back={["/access", "Access to cases"]}>
      <p>
        You manage access to {count(cases.length, "such case", "such cases")}. Choose a reference to see who can open
        the case, to give access, or to lift the restriction.
      </p>
      <ul className="govuk-list inline">
        {sorted.map(({ caseId, reference }) => (
          <li key={caseId}>
            <Link to={`/access/${caseId}`}>{reference}</Link>
          </li>
        ))}
      </ul>
    </Page>
  );
}
