import type { ReactElement, ReactNode } from "react";
import { useLocation } from "react-router";
import { can, label } from "../api/council";
import type { Api } from "../api/types";
import { day, joined, prose } from "../format";
import { paths } from "../paths";
import { howToTake, waysOfStep, wayToAccept, wayToAgree, wayToChallenge } from "../steps";
import { WayLink } from "./WayLink";

type One = Api["OverdueReason"];

interface Props {
  caseId: string;
  reason: One;
  /** The child's other reasons that the same step would end. They are shown together with `reason`. */
  sharing?: One[];
  /** Whether the user can ask for an action about the child. */
  canAgree?: boolean;
  /** Whether this is not the row's first reason. Only the first has the link to agree an action. */
  isFurther?: boolean;
}

/** Why a child needs action, the next step, who takes it, and links to the screens for it. */
export function Reason({ caseId, reason, sharing = [], canAgree, isFurther }: Props): ReactElement {
  const { step } = reason;
  const all = [reason, ...sharing];
  const notes = [
    reason.dueOn && reason.list !== "due_soon" && `Due ${day(reason.dueOn)}`,
    step && !reason.acceptedIn && `Who: ${label("roles", step.responsibleRole)}`,
    step && reason.list !== "tracker" && !reason.acceptedIn && howToTake(step),
  ];
  const { pathname } = useLocation();
  const ways = [
    ...(step ? waysOfStep(step, caseId) : []),
    ...(canAgree && !isFurther ? [wayToAgree(caseId)] : []),
    ...(canAgree && reason.acceptedIn && !can("actions.write") ? [wayToChallenge(caseId, reason.acceptedIn)] : []),
    ...(reason.acceptedIn
      ? [{ to: paths.exceptionReport(reason.acceptedIn), name: "See why, and who accepted it" }]
      : []),
    ...wayToAccept(all, caseId),
    ...(reason.acceptedEarlierIn
      ? [{ to: paths.exceptionReport(reason.acceptedEarlierIn), name: "It was accepted before: see why" }]
      : []),
  ];
  return (
    <div className="reason">
      <Gravity reason={reason} />
      <p>
        {joined([...new Set(all.map(({ message }) => prose(message)))], " ")}{" "}
        {step && <strong>{prose(step.text)}</strong>}
      </p>
      <p className="quiet">{joined(notes, " · ")}</p>
      <div className="inline">
        {ways
          .filter(({ to }) => to !== pathname)
          .map((way) => (
            <WayLink key={way.name} way={way} />
          ))}
      </div>
    </div>
  );
}

/** The words and the colour of each kind of reason. */
const KINDS: Partial<Record<Api["ListKind"], [name: string, colour: string]>> = {
  overdue: ["Council's policy", "orange"],
  waiting_longest: ["Waiting too long", "yellow"],
  due_soon: ["Due soon", "blue"],
  questions: ["Question", "purple"],
  missing_data: ["Missing data", "grey"],
  accepted: ["Delay accepted", "grey"],
  resolved: ["Resolved", "green"],
};

/** The tag that says whether a reason is a breach of the law, followed by how late the child is. */
function Gravity({ reason }: { reason: One }): ReactNode {
  const { list, basis, title, overdueFor, dueOn, acceptedUntil } = reason;
  const isBreach = list === "overdue" && basis === "law";
  const [name, colour] = isBreach ? ["Breach of the law", "red"] : (KINDS[list] ?? []);
  const when = joined([
    basis === "law" && title,
    overdueFor &&
      (basis === "law" ? `for ${overdueFor}` : `${overdueFor} ${basis === "practice" ? "past the limit" : "overdue"}`),
    list === "due_soon" && dueOn && `due ${day(dueOn)}`,
    acceptedUntil && `accepted until ${day(acceptedUntil)}`,
  ]);
  return (
    name && (
      <p className="gravity">
        <strong className={`govuk-tag govuk-tag--${colour}`}>{name}</strong>{" "}
        {basis === "law" && !isBreach && list !== "missing_data" && (
          <strong className="govuk-tag govuk-tag--red">Law</strong>
        )}{" "}
        <strong className={isBreach ? "late" : undefined}>{when.charAt(0).toUpperCase() + when.slice(1)}</strong>
      </p>
    )
  );
}
