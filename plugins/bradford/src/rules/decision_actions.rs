//! The actions of a decision (BRA-ACTION-01): the team manager is responsible for each, even if another person carries it out.
//!
//! An action that names the social worker: the team manager is responsible, and it is assigned to the social worker.
//! An action that names no one: the team manager is responsible, and it is not assigned.

use permanence_core::facts::FactValue;
use permanence_core::{Code, Effect};
use permanence_plugin::answering::give;
use permanence_plugin::reading::{member, member_day, text, value};
use permanence_plugin::{ClauseAnswer, Context, Rule};
use serde_json::Value;

const REPORTED_TO: &str = "service_manager";
const REPORTED_AT: &str = "performance_meeting";

/// The person who carries out an action, if it names one.
fn assignee(action: &FactValue) -> Option<&FactValue> {
    member(action, &["assigned_to", "by_whom"])
}

pub(super) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let actions = context.facts().list("actions");
    let assigned = match actions {
        [one] => value(context, "assigned_to").or(assignee(one)),
        _ => value(context, "assigned_to"),
    };
    give(&mut answer, "responsible", "team_manager");
    give(&mut answer, "assigned_to", assigned.map(FactValue::to_json));
    give(&mut answer, "reported_to", REPORTED_TO);
    give(&mut answer, "reported_at", REPORTED_AT);
    for action in actions {
        let named = member(action, &["action", "name"]).unwrap_or(action);
        // If the action is free text, the text becomes its description.
        let words = text(named).unwrap_or_default();
        let Ok(code) = Code::new(words).or_else(|_| Code::new("follow_up_action")) else {
            continue;
        };
        let mut finding =
            context.finding(rule, &code, Effect::CreateAction, |label| format!("{label}."));
        finding.due_on = member_day(action, &["target_date"]);
        let to = assignee(action).map(FactValue::to_json);
        let evidence = &mut finding.evidence;
        evidence.insert("description".into(), words.into());
        evidence.insert("assignedTo".into(), to.unwrap_or(Value::Null));
        evidence.insert("reportedTo".into(), REPORTED_TO.into());
        evidence.insert("reportedAt".into(), REPORTED_AT.into());
        answer.findings.push(finding);
    }
    answer
}
