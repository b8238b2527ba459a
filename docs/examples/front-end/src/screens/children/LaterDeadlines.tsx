import type { ReactNode } from "react";
import type { Api } from "../../api/types";
import { Folded } from "../../components/Folded";
import { Table } from "../../components/Table";
import { day, prose } from "../../format";

/** The time limits that are running, and are not on the weekly list yet. */
export function LaterDeadlines({ all }: { all: Api["LaterDeadline"][] }): ReactNode {
  if (!all[0]) return null;
  return (
    <Folded title={`Later deadlines (${all.length}), the first on ${day(all[0].dueOn)}`} className="further">
      <Table rows={all} empty="" columns={{ "Due by": ({ dueOn }) => day(dueOn), Rule: ({ says }) => prose(says) }} />
    </Folded>
  );
}
