import type { ReactElement } from "react";
import { Link } from "react-router";
import { can, label } from "../../api/council";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Download } from "../../components/Download";
import { Folded } from "../../components/Folded";
import { Siblings } from "./Siblings";
import { askingTitle } from "../../steps";

const RARE = [
  ["createCareEvent", "event", "Record a review, plan or meeting"],
  ["createCareEvent", "move", "Record a move or a breakdown"],
  ["putCaseFact", "fact", "Enter a fact"],
  ["submitForm", "form", "Fill in a form"],
  ["createExceptionReport", "report", "Write an exception report"],
  ["recordTrackerEntry", "tracker", "Add to a tracker, or update it"],
  ["updateCase", "details", "Change details or carers"],
  ["recordUrgentDecision", "decision", "Record a decision outside panel"],
  ["closeCase", "status", "Close the case"],
  ["reopenCase", "status", "Reopen the case"],
] as const;

/** The screens that are only about a child's care. */
const ABOUT_CARE = new Set(["event", "move", "report", "tracker"]);

/** Who works with the child, and what the user can do. */
export function ChildMenu({ child }: { child: Api["CaseView"] }): ReactElement {
  const { id, team, people, operations } = child;
  const isCarer = child.kind === "carer";
  // A reviewing officer records only reviews.
  const rare = RARE.filter(
    ([operation, to]) =>
      operations.includes(operation) && (to !== "move" || can("cases.write")) && !(isCarer && ABOUT_CARE.has(to)),
  );
  const whyNoDecision =
    child.status === "open" && child.notOffered?.find(({ operation }) => operation === "recordUrgentDecision")?.reason;
  return (
    <div className="side">
      <div className="govuk-button-group">
        <Button to="task" when={operations.includes("createAction")} isMain>
          {askingTitle()}
        </Button>
        <Button to="book" when={operations.includes("createBooking")}>
          Book a panel
        </Button>
      </div>
      {!can("actions.write") && can("exceptions.read") && !operations.includes("createAction") && (
        <p className="quiet">
          Your role cannot add an action. Ask the child's social worker or manager to agree one, also for you.
        </p>
      )}
      <ul className="govuk-list quiet">
        {team && <li>Team: {team}</li>}
        {people.map(({ role, name, person }, index) => (
          <li key={index}>
            {label("roles", role)}: {name ?? person}
          </li>
        ))}
      </ul>
      {!isCarer && <Siblings />}
      <ul className="govuk-list">
        <li>
          <Link to="history">See the history</Link>
        </li>
        {operations.includes("setCaseRestriction") && (
          <li>
            <Link to={`/access/${id}`}>Who can see this {isCarer ? "record" : "child"}</Link>
          </li>
        )}
      </ul>
      {rare.length > 0 && (
        <Folded title="More actions">
          <ul className="govuk-list">
            {rare.map(([, to, name]) => (
              <li key={name}>
                <Link to={to}>{name}</Link>
              </li>
            ))}
            {whyNoDecision && can("panel.record") && (
              <li className="quiet">
                Decisions outside panel: {whyNoDecision} The panel administrator can record one for the person who made
                it.
              </li>
            )}
          </ul>
        </Folded>
      )}
      {can("audit.read") ? (
        <Copies caseId={id} />
      ) : (
        can("cases.export") && (
          <Folded title="A request for the child's data">
            <Copies caseId={id} />
          </Folded>
        )
      )}
    </div>
  );
}

/** What a data protection officer needs to answer a request. */
function Copies({ caseId }: { caseId: string }): ReactElement {
  return (
    <ul className="govuk-list govuk-list--spaced">
      {can("cases.export") && (
        <>
          <li>
            <Download path={`/cases/${caseId}/export/page`} name="records-to-check">
              Download all records, to check (PDF)
            </Download>
            <span className="quiet">It marks legal advice, and text that may be about other people.</span>
          </li>
          <li>
            <Link to="copy">Prepare the child's copy</Link>
            <span className="quiet">You choose what it leaves out.</span>
          </li>
        </>
      )}
      {can("audit.read") && (
        <li>
          <Link to="readers">Who read or changed the records</Link>
        </li>
      )}
    </ul>
  );
}
