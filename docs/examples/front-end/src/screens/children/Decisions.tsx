import type { ReactElement, ReactNode } from "react";
import { can, label } from "../../api/council";
import { readDecisions, useOverview, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Carers } from "../../components/Carers";
import { Link } from "../../components/links";
import { Standing } from "../../components/Standing";
import { Table } from "../../components/Table";
import { day } from "../../format";
import { paths } from "../../paths";

type Decision = Api["DecisionSummary"];

/** The summary of each decision, the earliest first. A recommendation comes before a decision of the same day. */
export function Summaries({ decisions }: { decisions: Decision[] }): ReactNode {
  const place = ({ decidedOn, kind, createdAt }: Decision): string =>
    `${decidedOn} ${kind === "recommendation" ? 0 : 1} ${createdAt}`;
  return decisions
    .toSorted((one, other) => place(one).localeCompare(place(other)))
    .map(({ id, summary }) => <div key={id}>{summary}</div>);
}

/** The child's decisions. The overview lacks recommendations, so the list is fetched if a panel has heard the child. */
export function useDecisions(): Decision[] {
  const { id: caseId, bookings, decisions } = useOverview();
  const isHeard = bookings?.some(({ decisionId, standing }) => decisionId || standing === "awaiting_decision");
  return useRead("decisions", async () => (isHeard ? readDecisions({ caseId }) : (decisions ?? [])));
}

/** A child's bookings with what was decided on them, and the decisions outside panel. */
export function Decisions(): ReactElement {
  const { bookings } = useOverview();
  const decisions = useDecisions();
  const outsidePanel = decisions.filter(({ bookingId }) => !bookingId);
  return (
    <>
      {bookings && (
        <section>
          <h2>Panel bookings</h2>
          <Table
            rows={bookings}
            empty="There are none."
            columns={{
              Request: ({ id, requestType, carers }) => (
                <>
                  <Link to={paths.booking(id)}>{label("request_types", requestType)}</Link>
                  <Carers names={carers} />
                </>
              ),
              Sitting: ({ heldOn }) => <span className="one-line">{day(heldOn)}</span>,
              Status: ({ standing, status }) => <Standing standing={standing} status={status} />,
              Decision: ({ id }) => <Summaries decisions={decisions.filter(({ bookingId }) => bookingId === id)} />,
            }}
          />
        </section>
      )}
      {outsidePanel.length > 0 && (
        <section>
          <h2>Decisions outside panel</h2>
          <Table
            rows={outsidePanel}
            empty=""
            columns={{
              Request: ({ requestType, carers }) => (
                <>
                  {label("request_types", requestType)}
                  <Carers names={carers} />
                </>
              ),
              Status: ({ standing }) => <Standing standing={standing} status="decided" />,
              Decision: ({ summary }) => summary,
              // The list does not say whether the user can still correct the decision. The linked screen checks that.
              Actions: ({ id, kind }) =>
                kind === "urgent" &&
                can("panel.record") && <Link to={paths.correctUrgentDecision(id)}>Correct or withdraw</Link>,
            }}
          />
        </section>
      )}
    </>
  );
}
