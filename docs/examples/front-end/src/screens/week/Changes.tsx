import type { ReactElement } from "react";
import { useSearchParams } from "react-router";
import { api } from "../../api/client";
import { usePages } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { Table } from "../../components/Table";
import { joined, nameOf, prose } from "../../format";
import { paths } from "../../paths";
import { useFilters, workerName } from "./filters";

export function Changes(): ReactElement {
  const { team } = useFilters();
  // The cast is safe, because the server refuses an unknown kind.
  const kind = useSearchParams()[0].getAll("kind") as Api["ChangeKind"][];
  const changes = usePages("changes", (cursor) =>
    api.GET("/weekly-changes", { params: { query: { team, kind, cursor, limit: 100 } } }),
  );
  return (
    <Page
      title="Changes since last week"
      caption={team && `Team: ${team.join(", ")}`}
      back={[paths.overview({ team }), "Overview"]}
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
                <Link to={paths.child(child.caseId)}>{nameOf(child)}</Link>
                <span className="quiet">{joined([workerName(child), child.team])}</span>
              </>
            ),
            "What happened": ({ detail }) => prose(detail),
          }}
        />
      </List>
      {kind.length > 0 && (
        <p>
          <Link to={paths.changes({ team })}>See all kinds of change</Link>
        </p>
      )}
    </Page>
  );
}
