import type { ReactElement } from "react";
import { can, label } from "../../api/council";
import type { Api } from "../../api/types";
import { Findings } from "../../components/Findings";
import { Link } from "../../components/links";
import { sentFactsRow } from "../../components/SentFacts";
import { Summary } from "../../components/Summary";
import { day, joined, listOf, prose } from "../../format";
import { paths } from "../../paths";
import { FILL_IN_ITEM_FORM } from "../../steps";
import { useDecision } from "../item/reads";

interface Heard {
  view: Api["BookingView"];
  recommendationId: string | null;
}

/** The panel's recommendation on a booking, and beside it the decision. */
export function Recorded({ view, recommendationId }: Heard): ReactElement {
  // If the policy stored a decision as a recommendation, both ids are the same, and the record is shown once.
  const decisionId = view.booking.decisionId !== recommendationId && view.booking.decisionId;
  return (
    <>
      {recommendationId && <One what="recommendation" decisionId={recommendationId} bookingId={view.id} />}
      {decisionId && <One what="decision" decisionId={decisionId} bookingId={view.id} />}
    </>
  );
}

interface Props {
  what: "recommendation" | "decision";
  decisionId: string;
  bookingId: string;
}

function One({ what, decisionId, bookingId }: Props): ReactElement {
  const decision = useDecision(decisionId);
  const isDecision = what === "decision";
  const actions = decision.followUps.filter(({ details, status }) => details.setByPanel && status !== "cancelled");
  return (
    <section>
      <h2>{isDecision ? "Decision" : "The panel's recommendation"}</h2>
      <p>
        <strong>{decision.summary}</strong>
      </p>
      <Summary
        rows={[
          ["Carers", listOf(decision.carers)],
          ["Reasons", decision.rationale],
          sentFactsRow(decision.facts),
          ["Conditions", decision.conditions.join("\n")],
          ["Timescale", decision.timescale && prose(decision.timescale)],
          ["Review on", day(decision.reviewOn)],
          ["Members' views", viewsOf(decision.memberViews)],
          [
            "Actions",
            actions.map(({ code, details }) => String(details.description ?? label("actions", code))).join("\n"),
          ],
        ]}
      />
      <Findings findings={findingsOf(decision)} />
      <p className="inline">
        {decision.operations.includes("correctDecision") && (
          <Link to={paths.correctDecision(bookingId)}>Correct the {what}</Link>
        )}
        {decision.operations.includes("withdrawDecision") && (
          <Link to={paths.withdrawDecision(decisionId)}>Withdraw the {what}</Link>
        )}
      </p>
      {can("panel.record") && !can("panel.decide") && !decision.operations.includes("correctDecision") && (
        <p className="quiet">If this is wrong, ask the chair or the head of service to correct it.</p>
      )}
    </section>
  );
}

/** A decision's stored findings, except those about a missing form that has been filled in since. */
function findingsOf({ findings, followUps }: Api["DecisionView"]): Api["Finding"][] {
  const filledIn = followUps.filter(({ code, completedOn }) => code === FILL_IN_ITEM_FORM && completedOn);
  const met = new Set(filledIn.flatMap(({ clauses }) => clauses));
  return findings.filter(({ clauses }) => clauses.length === 0 || !clauses.every((clause) => met.has(clause)));
}

export function viewsOf(views: Api["MemberViewRecord"][]): string {
  return views
    .map(({ role, view, dissents }) => joined([label("roles", role), dissents && "dissents", view], ": "))
    .join("\n");
}
