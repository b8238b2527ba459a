import type { ReactElement } from "react";
import { useLocation } from "react-router";
import { api } from "../../api/client";
import { useId, useOverview } from "../../api/read";
import { mistake } from "../../api/refusal";
import type { Api } from "../../api/types";
import { count, day, joined, prose } from "../../format";
import { preselected } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { anyOf, date, longText, object } from "../../forms/schema";
import { canBeAccepted, keyOf } from "../../steps";
import { ChildPage } from "./ChildPage";

type Answers = Pick<Api["ExceptionReportCreate"], "reasons" | "plan" | "acceptedUntil"> & { delays: string[] };

/** A manager accepts a delay with an exception report that has a date. Each ticked delay gets its own. */
export function AcceptDelay(): ReactElement {
  const caseId = useId();
  const to = `/children/${caseId}`;
  const clicked = preselected(useLocation().pathname);
  const all = (useOverview().steps ?? []).flatMap(({ reason, furtherReasons }) => [reason, ...furtherReasons]);
  const delays = all.filter((reason) => canBeAccepted(reason) || reason.acceptedUntil);
  const waits = delays.filter(({ basis }) => basis === "practice");
  const ticked = delays.map(keyOf).filter((key) => clicked?.split(" ").includes(key) ?? delays.length === 1);
  const schema = object<Answers>(
    {
      delays: {
        ...anyOf(
          "Which delays do you accept?",
          delays.map((delay) => [keyOf(delay), described(delay)]),
        ),
        description:
          waits.length > 1
            ? "Accepting a slow step also accepts the whole wait for a home, and the reverse."
            : undefined,
      },
      reasons: longText("Why is there a delay?"),
      plan: longText("What will happen meanwhile?", "This gives no one a task. To do that, agree an action."),
      acceptedUntil: date(
        "Accept the delay until",
        "The child is off the list for it until this date, at most a year ahead. A breach of the law is still unlawful.",
      ),
    },
    ["delays", "reasons", "plan", "acceptedUntil"],
  );

  async function save({ delays: keys, ...answers }: Answers, guards: Guards): Promise<Saved> {
    const chosen = delays.filter((delay) => keys.includes(keyOf(delay)));
    if (chosen.length === 0) throw mistake("/delays", "Tick at least one delay.");
    if (!answers.acceptedUntil) throw mistake("/acceptedUntil", "Give a date.");

    // One after the other, so that a mistake in the answers is found before anything is saved.
    async function accept(index: number): Promise<void> {
      const delay = chosen[index];
      if (!delay) return;
      const header = { "Idempotency-Key": `${guards["Idempotency-Key"]}-${delays.indexOf(delay)}` };
      const body = { ...answers, code: delay.code, clause: delay.clauses[0] };
      await api
        .POST("/cases/{caseId}/exception-reports", { params: { path: { caseId }, header }, body })
        .catch((failure: Error) => {
          throw index === 0
            ? failure
            : new Error(`Accepted so far: ${count(index, "delay")}. The next was not. ${failure.message}`);
        });
      return accept(index + 1);
    }

    await accept(0);
    return { to, message: chosen.length > 1 ? "The delays are accepted." : "The delay is accepted." };
  }

  return (
    <ChildPage title="Accept the delay" operation="createExceptionReport">
      {delays.length === 0 ? (
        <p>The child has no delay to accept.</p>
      ) : (
        <Form
          name={clicked}
          schema={schema}
          stored={{ delays: ticked }}
          button="Accept the delay"
          cancel={to}
          save={save}
        />
      )}
    </ChildPage>
  );
}

function described({ basis, message, acceptedUntil }: Api["OverdueReason"]): string {
  const until = acceptedUntil && `Already accepted until ${day(acceptedUntil)}.`;
  return joined([basis === "law" && "Law:", prose(message), until], " ");
}
