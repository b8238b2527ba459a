import type { ReactElement } from "react";
import { useLocation } from "react-router";
import { label } from "../api/council";
import type { Api } from "../api/types";
import { day, joined, prose } from "../format";
import { howToTake, waysOfStep } from "../steps";
import { WayLink } from "./WayLink";

interface Props {
  caseId: string;
  reason: { message: string; dueOn?: string | null; acceptedUntil?: string | null };
  step: Api["NextStep"] | null | undefined;
}

/** Why a child needs action, the next step, who takes it, and links to the screens for it. */
export function Reason({ caseId, reason, step }: Props): ReactElement {
  const notes = [
    reason.dueOn && `Due ${day(reason.dueOn)}`,
    reason.acceptedUntil && `Delay accepted until ${day(reason.acceptedUntil)}`,
    step && `Who: ${label("roles", step.responsibleRole)}`,
    step && howToTake(step),
  ];
  const { pathname } = useLocation();
  const ways = step ? waysOfStep(step, caseId).filter(({ to }) => to !== pathname) : [];
  return (
    <div className="reason">
      <p>
        {prose(reason.message)} {step && <strong>{prose(step.text)}</strong>}
      </p>
      <p className="quiet">{joined(notes, " · ")}</p>
      <div className="inline">
        {ways.map((way) => (
          <WayLink key={way.name} way={way} />
        ))}
      </div>
    </div>
  );
}
