import type { ReactElement } from "react";
import { Link } from "react-router";
import { api, body } from "../../api/client";
import { can } from "../../api/council";
import { withQuery } from "../../api/files";
import { useRead } from "../../api/read";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { day, joined } from "../../format";

/** For the owner of the policy: the rules that staff most often set aside. */
export function SetAside(): ReactElement {
  const { asOf, setAside, rounded } = useRead("summary", () => body(api.GET("/exceptions/summary")));
  const canOpen = can("exceptions.read") && can("panel.read");
  return (
    <Page title="Rules that are set aside" caption={day(asOf)}>
      <p className="narrow">
        Staff set a rule aside when they accept a delay or drop a task. If that happens often, the rule may not fit your
        children.{" "}
        {rounded
          ? "The numbers are rounded up, so that no child can be recognised."
          : "The numbers are for the open cases that you may see."}
      </p>
      <Table
        rows={setAside}
        empty="No rule is set aside."
        columns={{
          Rule: ({ clause, says, isLaw }) => (
            <>
              {says}
              <span className="quiet">{joined([isLaw ? "The law" : "Council's policy", clause])}</span>
            </>
          ),
          "Delays accepted": ({ accepted }) => accepted,
          "Tasks dropped": ({ clause, dropped, tasks }) => (
            <>
              {dropped}
              {tasks.map((task) => (
                <span className="quiet" key={task.code}>
                  {canOpen ? (
                    <Link to={withQuery("/all-tasks", { show: "dropped", clause, code: task.code })}>
                      {task.label}: {task.dropped}
                    </Link>
                  ) : (
                    `${task.label}: ${task.dropped}`
                  )}
                </span>
              ))}
            </>
          ),
          "Overdue and not accepted": ({ overdue }) => overdue,
        }}
      />
      {canOpen && (
        <p>
          <Link to="/all-tasks?show=dropped">See all dropped tasks</Link>
        </p>
      )}
    </Page>
  );
}
