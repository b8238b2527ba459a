import type { ReactElement } from "react";
import { useOverview } from "../../api/read";
import { day } from "../../format";
import { Choice } from "../../forms/Choice";
import { ActionForm } from "./AgreeAction";
import { ChildPage } from "./ChildPage";

/** A reviewing officer asks the manager to look again at a delay that is accepted. */
export function ChallengeDelay(): ReactElement {
  const reasons = (useOverview().steps ?? []).flatMap(({ reason, furtherReasons }) => [reason, ...furtherReasons]);
  const accepted = new Map(
    reasons.flatMap(({ acceptedIn, acceptedUntil, title }) =>
      acceptedIn ? [[acceptedIn, `${title}, accepted until ${day(acceptedUntil)}`] as const] : [],
    ),
  );
  return (
    <ChildPage title="Challenge an accepted delay" operation="createAction">
      <p className="narrow">The manager gets a task. The delay stays accepted unless they end that.</p>
      <Choice title="Which delay?" choices={[...accepted]} empty="The child has no accepted delay.">
        {(id) => (
          <ActionForm
            name={id}
            post="team_manager"
            question="Why should it not be accepted?"
            opening={`Look again at this delay: ${accepted.get(id)}. `}
            button="Send the challenge"
          />
        )}
      </Choice>
    </ChildPage>
  );
}
