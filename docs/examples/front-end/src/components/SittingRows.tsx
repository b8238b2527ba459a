import type { ReactElement } from "react";
import { Link } from "react-router";
import { panelName } from "../api/council";
import type { Pages } from "../api/read";
import type { Api } from "../api/types";
import { day, joined } from "../format";
import { Table } from "./Table";
import { Tag } from "./Tag";

type Row = Api["SittingView"];

export function SittingRows({ rows, empty }: { rows: Row[] | Pages<Row>; empty: string }): ReactElement {
  return (
    <Table
      rows={rows}
      empty={empty}
      columns={{
        Date: ({ id, heldOn }) => <Link to={`/sittings/${id}`}>{day(heldOn)}</Link>,
        Panel: ({ panel }) => panelName(panel),
        "Time and place": ({ startTime, location }) => joined([startTime, location]),
        Status: ({ status }) => <Tag status={status} />,
      }}
    />
  );
}
