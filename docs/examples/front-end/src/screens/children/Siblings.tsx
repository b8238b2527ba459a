import { type ReactElement, type ReactNode, Suspense } from "react";
import { api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useId, useRead } from "../../api/read";
import { Failure } from "../../components/Failure";
import { Link } from "../../components/links";
import { ageOf, joined, nameOf } from "../../format";
import { paths } from "../../paths";
import { workerName } from "../week/filters";

/** Lists the siblings in care of the child in the address. The rest of the page is shown while they load. */
export function Siblings(): ReactNode {
  return (
    can("exceptions.read") && (
      <Failure>
        <Suspense fallback={<span aria-busy />}>
          <Found />
        </Suspense>
      </Failure>
    )
  );
}

function Found(): ReactElement[] {
  const query = { list: "in_care", siblingOf: useId() } as const;
  const { items } = useRead("siblings", () => body(api.GET("/overdue-children", { params: { query } })));
  return items.map((row) => (
    <p key={row.caseId}>
      Sibling: <Link to={paths.child(row.caseId)}>{nameOf(row)}</Link>
      <span className="quiet">
        {joined([ageOf(row), label("stages", row.stage), `Plan: ${row.planLabel}`, workerName(row)], " · ")}
      </span>
    </p>
  ));
}
