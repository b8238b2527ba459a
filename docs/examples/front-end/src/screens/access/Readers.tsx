import type { ReactElement } from "react";
import { api } from "../../api/client";
import { TABLE } from "../../api/files";
import { useId, usePages } from "../../api/read";
import type { Api } from "../../api/types";
import { Download } from "../../components/Download";
import { Table } from "../../components/Table";
import { day } from "../../format";
import { ChildPage } from "../children/ChildPage";

const ACTIONS: Record<Api["CaseReaderView"]["action"], ReactElement | string> = {
  read: "Read",
  changed: "Changed",
  refused: <span className="late">Was refused</span>,
};

export function Readers(): ReactElement {
  const path = { caseId: useId() };
  const readers = usePages("readers", (cursor) =>
    api.GET("/cases/{caseId}/readers", { params: { path, query: { cursor } } }),
  );
  return (
    <ChildPage title="Who read or changed the records">
      <p className="narrow">
        Each line is one person on one day, and the latest is first. “Read” includes seeing the child on a list, such as
        the weekly list.
      </p>
      <p>
        <Download path={`/cases/${path.caseId}/readers?limit=200`} name="readers" mediaType={TABLE}>
          Download this list (CSV)
        </Download>
      </p>
      <Table
        rows={readers}
        empty="No one has read or changed these records."
        columns={{
          Who: ({ who }) => who,
          Role: ({ position }) => position,
          When: ({ day: on, first, last }) => `${day(on)}, ${first === last ? first : `${first} to ${last}`}`,
          What: ({ action }) => ACTIONS[action],
        }}
      />
    </ChildPage>
  );
}
