//! Reads from a rulebook what the server needs to know about the tasks after a decision: their default due dates, and what
//! completes them.

use chrono::NaiveDate;

use super::code::with_linked;
use super::record::{LINKED_OUTCOME, RecordKind, day};
use crate::mechanism::{Due, Mechanism};
use crate::rulebook::Policy;
use crate::{Answer, ClauseId, Code, FactValue, Facts};

/// The result with the default due date for the actions of a decision.
const ACTIONS_DUE_ON: &str = "actionsDueOn";
/// The facts under `met_by` that hold once the chair has the draft of the minutes.
const WITH_THE_CHAIR: [&str; 2] = ["minutes_sent_to_chair_on", "written_summary_on"];

/// The default due date of an action; `None` if its rule counts from a day that is still unknown.
pub fn default_due_on(
    policy: &Policy,
    answer: &Answer,
    action: &Code,
    clauses: &[ClauseId],
) -> Option<NaiveDate> {
    day(answer.results.get(ACTIONS_DUE_ON)?).filter(|_| dues(policy, action, clauses).is_empty())
}

/// Whether these clauses make an action due at the next sitting.
pub fn is_due_at_sitting(policy: &Policy, action: &Code, clauses: &[ClauseId]) -> bool {
    dues(policy, action, clauses).iter().any(|it| matches!(it, Due::NextSittingAfter(_)))
}

/// Whether a new booking completes a task.
pub fn is_done_by_booking(policy: &Policy, task: &Code) -> bool {
    policy
        .rulebook
        .recorded
        .iter()
        .any(|it| it.from == RecordKind::Booking && it.completes.contains(task))
}

/// The type of request whose booking completes a task, if the rulebook names one.
pub fn request_to_book<'a>(policy: &'a Policy, task: &Code) -> Option<&'a str> {
    let mut entries = policy.rulebook.recorded.iter();
    let entry = entries.find(|it| it.from == RecordKind::Booking && it.completes.contains(task))?;
    entry.only.iter().find(|(name, _)| *name == super::fact::REQUEST_TYPE)?.1.as_str()
}

/// Whether a clause on minutes is met once the chair has them.
pub fn is_met_with_chair(policy: &Policy, clause: &ClauseId) -> bool {
    policy.rules_of(clause).any(|rule| {
        matches!(&rule.rule, Mechanism::DueDate(it) if it.met_by.iter().any(|fact| WITH_THE_CHAIR.contains(&fact.as_str())))
    })
}

/// Whether a clause sets a time limit.
pub fn has_time_limit(policy: &Policy, clause: &ClauseId) -> bool {
    policy.rules_of(clause).any(|rule| matches!(rule.rule, Mechanism::DueDate(_)))
}

/// The outcome that counts for the request of a decision. A panel can decide a request and also ask to see the case again.
pub fn effective_outcome<'a>(policy: &Policy, outcome: &'a Code, facts: &'a Facts) -> &'a Code {
    let listed = facts.list(LINKED_OUTCOME).iter().filter_map(|entry| match entry {
        FactValue::Code(code) => Some(code),
        _ => None,
    });
    with_linked(policy.dictionary(), outcome, listed.chain(facts.code(LINKED_OUTCOME)))
}

fn dues<'a>(policy: &'a Policy, action: &Code, clauses: &[ClauseId]) -> Vec<&'a Due> {
    let rules = policy
        .rulebook
        .rules
        .iter()
        .filter(|rule| rule.clauses.iter().any(|it| clauses.contains(it)));
    let actions = rules.filter_map(|rule| match &rule.rule {
        Mechanism::CreateActions(it) => Some(&it.actions),
        _ => None,
    });
    actions.flatten().filter(|it| it.action == *action).filter_map(|it| it.due.as_ref()).collect()
}
