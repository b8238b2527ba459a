import { type ReactElement, type ReactNode, Suspense } from "react";
import { Link } from "react-router";
import { api, body } from "../../api/client";
import { can, label } from "../../api/council";
import { useId, useRead } from "../../api/read";
import { Failure } from "../../components/Failure";
import { ageOf, joined, nameOf } from "../../format";
import { workerName } from "../week/filters";

/** The brothers and sisters in care of the child in the address. The page does not wait for them. */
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
      Sibling: <Link to={`/children/${row.caseId}`}>{nameOf(row)}</Link>
      <span className="quiet">
        {joined([ageOf(row), label("stages", row.stage), `Plan: ${row.planLabel}`, workerName(row)], " · ")}
      </span>
    </p>
  ));
}
