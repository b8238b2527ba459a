import type { ReactElement } from "react";
import { usePages } from "../../api/read";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { count, joined } from "../../format";
import { paths } from "../../paths";
import { readRestriction } from "./AccessPage";
import { useEntries } from "./entries";

const PAGE_SIZE = 25;

export function AccessList(): ReactElement {
  const caseIds = [...new Set(useEntries().map(({ caseId }) => caseId))];
  const cases = usePages("cases", async (cursor) => {
    const [start, end] = [Number(cursor ?? 0), Number(cursor ?? 0) + PAGE_SIZE];
    const items = await Promise.all(caseIds.slice(start, end).map(readRestriction));
    return { data: { items, nextCursor: end < caseIds.length ? String(end) : null } };
  });
  return (
    <Page title="Access to cases">
      <p>
        To find a case that the case system has restricted, or an adopted child's, choose{" "}
        <Link to={paths.restrictedCases()}>Restricted and sealed cases</Link>.
      </p>
      <p>
        On these cases, someone was given access or was excluded. The latest is first. To restrict or lend another case,{" "}
        <Link to={paths.findChild()}>find the child</Link>, and choose “Who can see this child”.
      </p>
      <Table
        rows={cases}
        empty="No one has been given access to a case, or been excluded from one."
        columns={{
          Reference: ({ caseId, reference }) => <Link to={paths.caseAccess(caseId)}>{reference}</Link>,
          Case: ({ restricted }) => (restricted ? "Restricted" : "Not restricted"),
          Today: ({ access, exclusions }) =>
            joined([
              `${count(access.length, "person", "people")} given access`,
              exclusions.length > 0 && `${exclusions.length} excluded`,
            ]),
        }}
      />
    </Page>
  );
}
