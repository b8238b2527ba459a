import type { ReactElement } from "react";
import { panelName } from "../api/council";
import type { Pages } from "../api/read";
import type { Api } from "../api/types";
import { day, joined } from "../format";
import { paths } from "../paths";
import { Link } from "./links";
import { Table } from "./Table";
import { Tag } from "./Tag";

type Row = Api["SittingView"];

export function SittingRows({ rows, empty }: { rows: Row[] | Pages<Row>; empty: string }): ReactElement {
  return (
    <Table
      rows={rows}
      empty={empty}
      columns={{
        Date: ({ id, heldOn }) => <Link to={paths.sitting(id)}>{day(heldOn)}</Link>,
        Panel: ({ panel }) => panelName(panel),
        "Time and place": ({ startTime, location }) => joined([startTime, location]),
        Status: ({ status }) => <Tag status={status} />,
      }}
    />
  );
}
