import type { ReactElement } from "react";
import { type Query, withQuery } from "../../api/query";
import type { Api } from "../../api/types";
import { Download } from "../../components/Download";
import type { Filters } from "../../paths";

const WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

interface Props {
  filters: Filters;
  /** The code and the name of the list to download as a workbook. */
  list: [code: Api["ListKind"], name: string];
  matter?: string;
}

/** The links that download the filtered children as a page, a workbook or a table. */
export function WeeklyFiles({ filters, list: [list, name], matter }: Props): ReactElement {
  const path = (query: Query): string => withQuery("/overdue-children", { ...filters, ...query });
  return (
    <p className="inline files">
      <Download path={path({ pageOne: true, names: "full" })} name="weekly-page" mediaType="text/html">
        Download the weekly page, to print
      </Download>
      <Download
        path={path({ list, matter, sort: "gravity", workbook: true, names: "full" })}
        name={`list-${list.replaceAll("_", "-")}`}
        mediaType={WORKBOOK}
      >
        Download {name} (Excel)
      </Download>
      <Download path={path({ fillIn: true })} name="missing" mediaType="text/csv">
        Download the table of missing facts (CSV)
      </Download>
    </p>
  );
}
