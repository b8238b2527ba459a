import type { ReactElement } from "react";
import { all, api } from "../../api/client";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { count, day } from "../../format";
import { paths } from "../../paths";
import { causeOf } from "./causes";

function latest({ restrictions }: Api["RestrictedCase"]): string {
  return restrictions.at(-1)?.restrictedOn ?? "";
}

export function RestrictedCases(): ReactElement {
  const cases = useRead("cases", () => all((page) => api.GET("/restricted-cases", { params: { query: page } })));
  const sorted = cases.toSorted(
    (one, other) =>
      latest(other).localeCompare(latest(one)) || one.reference.localeCompare(other.reference, "en", { numeric: true }),
  );
  return (
    <Page title="Restricted and sealed cases" back={[paths.accessList(), "Access to cases"]}>
      <p>
        You manage access to {count(cases.length, "such case", "such cases")}, newest first. Choose a reference to see
        who can open the case, to give access, or to lift the restriction.
      </p>
      <Table
        rows={sorted}
        empty="No case is restricted."
        columns={{
          Reference: ({ caseId, reference }) => <Link to={paths.caseAccess(caseId)}>{reference}</Link>,
          Why: ({ restrictions }) => restrictions.map(causeOf).join("; "),
          Since: (one) => day(latest(one)),
        }}
      />
    </Page>
  );
}
