import type { ReactElement } from "react";
import { can, label } from "../../api/council";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Download } from "../../components/Download";
import { Folded } from "../../components/Folded";
import { Link } from "../../components/links";
import { paths } from "../../paths";
import { Siblings } from "./Siblings";
import { askingTitle } from "../../steps";

const RARE = [
  ["createCareEvent", paths.recordEvent, "Record a review, plan or meeting"],
  ["createCareEvent", paths.recordMove, "Record a move or a breakdown"],
  ["putCaseFact", paths.enterFact, "Enter a fact"],
  ["submitForm", paths.fillInForm, "Fill in a form"],
  ["createExceptionReport", paths.writeReport, "Write an exception report"],
  ["recordTrackerEntry", paths.childTracker, "Add to a tracker, or update it"],
  ["updateCase", paths.changeDetails, "Change details or carers"],
  ["recordUrgentDecision", paths.decideUrgently, "Record a decision outside panel"],
  ["closeCase", paths.closeOrReopen, "Close the case"],
  ["reopenCase", paths.closeOrReopen, "Reopen the case"],
] as const;

/** The screens that apply only to a child, and are not offered on a carer's record. */
const ABOUT_CARE = new Set([paths.recordEvent, paths.recordMove, paths.writeReport, paths.childTracker]);

/** Who works with the child, and what the user can do. */
export function ChildMenu({ child }: { child: Api["CaseView"] }): ReactElement {
  const { id, team, people, operations } = child;
  const isCarer = child.kind === "carer";
  // A reviewing officer records only reviews.
  const rare = RARE.filter(
    ([operation, screen]) =>
      operations.includes(operation) &&
      (screen !== paths.recordMove || can("cases.write")) &&
      !(isCarer && ABOUT_CARE.has(screen)),
  );
  const whyNoDecision =
    child.status === "open" && child.notOffered?.find(({ operation }) => operation === "recordUrgentDecision")?.reason;
  return (
    <div className="side">
      <div className="govuk-button-group">
        <Button to={paths.agreeAction(id)} when={operations.includes("createAction")} isMain>
          {askingTitle()}
        </Button>
        <Button to={paths.book(id)} when={operations.includes("createBooking")}>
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
          <Link to={paths.history(id)}>See the history</Link>
        </li>
        {operations.includes("setCaseRestriction") && (
          <li>
            <Link to={paths.caseAccess(id)}>Who can see this {isCarer ? "record" : "child"}</Link>
          </li>
        )}
      </ul>
      {rare.length > 0 && (
        <Folded title="More actions">
          <ul className="govuk-list">
            {rare.map(([, screen, name]) => (
              <li key={name}>
                <Link to={screen(id)}>{name}</Link>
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

/** The links with which a data protection officer answers a subject access request. */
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
            <Link to={paths.prepareCopy(caseId)}>Prepare the child's copy</Link>
            <span className="quiet">You choose what it leaves out.</span>
          </li>
        </>
      )}
      {can("audit.read") && (
        <li>
          <Link to={paths.readers(caseId)}>Who read or changed the records</Link>
        </li>
      )}
    </ul>
  );
}
