import type { ReactElement } from "react";
import { useLocation } from "react-router";
import { api } from "../../api/client";
import { useId, useOverview } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { count, day, joined, prose } from "../../format";
import { preselected } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { anyOf, date, longText, object, tick } from "../../forms/schema";
import { paths } from "../../paths";
import { canBeAccepted, keyOf } from "../../steps";
import { ChildPage } from "./ChildPage";

type Reason = Api["OverdueReason"];
type Answers = Pick<Api["ExceptionReportCreate"], "reasons" | "plan" | "acceptedUntil"> & {
  delays: string[];
  ends?: boolean;
};

/** The reasons that are accepted together, with one tick box. */
type Delay = [Reason, ...Reason[]];

const WHOLE_WAIT = "permanent_home";
const BASES: Record<string, string> = { law: "Law:", policy: "Council's policy:", practice: "Waiting too long:" };

/** Accepts a delay by sending an exception report with an end date. A report without that date ends the acceptance. */
export function AcceptDelay(): ReactElement {
  const caseId = useId();
  const to = paths.child(caseId);
  const clicked = preselected(useLocation().pathname);
  const delays = (useOverview().steps ?? []).flatMap(delaysOf).filter(([main]) => canBeAccepted(main));
  const ticked = delays.filter((delay) =>
    clicked ? delay.some((one) => clicked.split(" ").includes(keyOf(one))) : delays.length === 1,
  );
  const isChange = ticked.length > 0 && ticked.every(([main]) => main.acceptedUntil);
  const [title, button] = isChange
    ? ["Change or end the acceptance", "Save"]
    : ["Accept the delay", "Accept the delay"];
  const schema = object<Answers>(
    {
      delays: {
        ...anyOf(
          "Which delays?",
          delays.map((delay) => [keyOf(delay[0]), described(delay)]),
        ),
        description: delays.length > 1 ? "The child stays on a list for each delay that is not accepted." : undefined,
      },
      ends: isChange && tick("End the acceptance now, and put the child back on the list"),
      reasons: longText(isChange ? "Why does it change?" : "Why is there a delay?"),
      plan: longText("What will happen meanwhile?", "This gives no one a task. To do that, agree an action."),
      acceptedUntil: date(
        "Accept the delay until",
        "The child is off the list for it until this date, at most a year ahead. A breach of the law is still unlawful.",
      ),
    },
    isChange ? ["delays", "reasons", "plan"] : ["delays", "reasons", "plan", "acceptedUntil"],
  );

  async function save({ delays: keys, ends, ...answers }: Answers, guards: Guards): Promise<Saved> {
    const chosen = delays.filter(([main]) => keys.includes(keyOf(main)));
    if (chosen.length === 0) throw mistake("/delays", "Tick at least one delay.");
    if (ends && chosen.some(([main]) => !main.acceptedUntil))
      throw mistake("/delays", "Tick only delays that are accepted.");
    if (ends && answers.acceptedUntil) throw mistake("/acceptedUntil", "To end the acceptance, clear this date.");
    if (!ends && !answers.acceptedUntil) throw mistake("/acceptedUntil", "Give a date.");

    // One after the other, so that a mistake in the answers is found before anything is saved.
    async function send([reason, ...rest]: Reason[], isFirst: boolean): Promise<void> {
      if (!reason) return;
      const header = { "Idempotency-Key": `${guards["Idempotency-Key"]}-${delays.flat().indexOf(reason)}` };
      const body = { ...answers, code: reason.code, clause: reason.clauses[0] };
      await api
        .POST("/cases/{caseId}/exception-reports", { params: { path: { caseId }, header }, body })
        .catch((failure: Error) => {
          throw isFirst ? failure : new Error(`Only some of the delays were saved. ${failure.message}`);
        });
      return send(rest, false);
    }

    // If a slow step explains the whole wait, accept only the step. Accepting the wait would also cover the child's
    // other steps.
    const reasons = chosen.flatMap((delay) =>
      delay.filter(({ matter }) => ends || delay.length === 1 || matter !== WHOLE_WAIT),
    );
    await send(reasons, true);
    const accepted = chosen.length > 1 ? "The delays are accepted." : "The delay is accepted.";
    const left = delays.filter((delay) => delay[0].acceptedUntil && !chosen.includes(delay)).length;
    const ended = left
      ? `The acceptance has ended for what you ticked. It goes on for ${count(left, "other delay")}.`
      : "The acceptance has ended.";
    return { to, message: ends ? ended : accepted };
  }

  return (
    <ChildPage title={title} operation="createExceptionReport">
      {delays.length === 0 ? (
        <p>The child has no delay to accept.</p>
      ) : (
        <Form
          name={clicked}
          schema={schema}
          stored={{ delays: ticked.map(([main]) => keyOf(main)) }}
          button={button}
          cancel={to}
          save={save}
        />
      )}
    </ChildPage>
  );
}

/**
 * Groups a child's reasons into delays. A slow step and the long wait that it explains are one delay; other reasons
 * stand alone.
 */
function delaysOf({ reason, furtherReasons }: Api["ChildStep"]): Delay[] {
  const all = [reason, ...furtherReasons];
  const [wait, ...sameWait] = all.filter(({ basis }) => basis === "practice");
  const others = all.filter(({ basis }) => basis !== "practice").map((one): Delay => [one]);
  return wait ? [...others, [wait, ...sameWait]] : others;
}

function described(delay: Delay): string {
  const [{ basis, matter, acceptedUntil }] = delay;
  const until = acceptedUntil && `Already accepted until ${day(acceptedUntil)}.`;
  const all = delay.length === 1 && matter === WHOLE_WAIT && "This also accepts any slow step of the wait.";
  return joined([BASES[basis], ...delay.map(({ message }) => prose(message)), until || all], " ");
}
