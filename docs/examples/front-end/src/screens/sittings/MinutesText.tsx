// The text of a sitting's minutes.
import type { ReactElement, ReactNode } from "react";
import { label } from "../../api/council";
import type { Api } from "../../api/types";
import { Restricted } from "../../components/Restricted";
import { sentFactsRow } from "../../components/SentFacts";
import { Summary } from "../../components/Summary";
import { day, joined, listOf, prose } from "../../format";
import { viewsOf } from "../bookings/Recorded";

/** The minutes that the Minutes screen last showed. ApproveMinutes compares them with the current text. */
export const lastShown: { view?: Api["MinutesView"] } = {};

/** The parts of the minutes that are not about one child: who attended, the opening and the closing. */
export function generalRows(view: Api["MinutesView"]): [string, string | null][] {
  const present = view.presentForSitting.map(({ person, note }) => named(person) + (note ? ` (${note})` : ""));
  return [
    ["Present", present.join("\n")],
    ["Apologies", view.apologies.map(named).join("\n")],
    ["Opening", view.opening],
    ["Closing", view.closing],
  ];
}

export function Entry({ entry, children }: { entry: Api["MinutesItemView"]; children?: ReactNode }): ReactElement {
  const results = [entry.recommendation, entry.decision].filter((result) => result !== null);
  const { urgentDecision: urgent, laterDecision } = entry;
  const isAwaited = entry.decision?.kind === "recommendation";
  return (
    <section>
      <h2>
        {entry.number && `${entry.number}. `}
        {entry.childName}: {label("request_types", entry.requestType)} {entry.restricted && <Restricted />}
      </h2>
      <Summary
        rows={[
          [
            "Quorum",
            entry.lacksQuorum && (
              <span key="quorum" className="late">
                The panel had no quorum for this item.
              </span>
            ),
          ],
          ["Also present", entry.alsoPresent.map(named).join("\n")],
          ["Interests", entry.interests.join("\n")],
          ["Urgent decision, to ratify", urgent?.summary],
          ["Why it could not wait", urgent?.reason],
          ["Discussion", entry.discussion ?? "Nothing is written."],
          ["Legally privileged", entry.privileged],
          ...results.flatMap(rowsOf),
          ["Postponed", label("server", entry.postponed)],
          ["Decision", !entry.postponed && !laterDecision && (isAwaited ? "Not made yet" : !entry.decision && "None")],
          ["After these minutes were approved", laterDecision],
        ]}
      />
      {entry.forms.map(({ form, title, answers }) => (
        <div className="answers" key={form}>
          <h3>{title}</h3>
          <Summary rows={answers.map(({ question, answer }) => [question, prose(answer)])} />
        </div>
      ))}
      {children}
    </section>
  );
}

function named({ name, role }: Api["MinutesPersonView"]): string {
  return joined([name, label("roles", role)]);
}

function rowsOf(result: Api["MinutesDecisionView"]): [string, ReactNode][] {
  return [
    ["Outcome", <strong key="outcome">{result.summary}</strong>],
    ["Withdrawn", result.withdrawnOn && <Changed on={result.withdrawnOn} />],
    ["Corrected", result.correctedOn && <Changed on={result.correctedOn} />],
    ["Carers", listOf(result.carers)],
    ["Reasons", result.rationale],
    sentFactsRow(result.facts),
    ["Conditions", result.conditions.join("\n")],
    ["Timescale", result.timescale && prose(result.timescale)],
    ["Review on", day(result.reviewOn)],
    ["Members' views", viewsOf(result.memberViews)],
    [
      "Actions",
      result.actions.length > 0 && <ul className="govuk-list govuk-list--bullet">{result.actions.map(action)}</ul>,
    ],
  ];
}

function Changed({ on }: { on: string }): ReactElement {
  return (
    <span className="late">
      On {day(on)}. These minutes have the earlier version, and the child's page the present one.
    </span>
  );
}

function action(
  { action: code, description, responsibleRole, dueOn }: Api["MinutesActionView"],
  index: number,
): ReactElement {
  return (
    <li key={index}>
      {description ? prose(description) : label("actions", code)}
      <span className="quiet">{joined([label("roles", responsibleRole), dueOn && `by ${day(dueOn)}`])}</span>
    </li>
  );
}
