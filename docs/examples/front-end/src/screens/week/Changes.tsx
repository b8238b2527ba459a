import type { ReactElement } from "react";
import { Link, useSearchParams } from "react-router";
import { api } from "../../api/client";
import { withQuery } from "../../api/files";
import { usePages } from "../../api/read";
import type { Api } from "../../api/types";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { Table } from "../../components/Table";
import { joined, nameOf, prose } from "../../format";
import { useFilters, workerName } from "./filters";

export function Changes(): ReactElement {
  const { team } = useFilters();
  // The server checks it.
  const kind = useSearchParams()[0].getAll("kind") as Api["ChangeKind"][];
  const changes = usePages("changes", (cursor) =>
    api.GET("/weekly-changes", { params: { query: { team, kind, cursor, limit: 100 } } }),
  );
  return (
    <Page
      title="Changes since last week"
      caption={team && `Team: ${team.join(", ")}`}
      back={[withQuery("/overview", { team }), "Overview"]}
    >
      <List name="Changes since last week">
        <Table
          rows={changes}
          empty="There is no such change."
          idOf={({ caseId }) => caseId}
          columns={{
            Change: ({ label }) => <strong>{label}</strong>,
            Child: (child) => (
              <>
                <Link to={`/children/${child.caseId}`}>{nameOf(child)}</Link>
                <span className="quiet">{joined([workerName(child), child.team])}</span>
              </>
            ),
            "What happened": ({ detail }) => prose(detail),
          }}
        />
      </List>
      {kind.length > 0 && (
        <p>
          <Link to={withQuery("/changes", { team })}>See all kinds of change</Link>
        </p>
      )}
    </Page>
  );
}
