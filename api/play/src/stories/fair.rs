//! Rejects shortcuts with which a story would prove a rule without creating the records that the rule reads.

use permanence_core::code::{camel, snake};
use permanence_core::contract::record::RecordKind;
use permanence_core::contract::source::{is_of_case, records_giving};
use permanence_core::rulebook::{Policy, ProcessStep};
use permanence_http::openapi::members;
use reqwest::Method;
use serde_json::{Map, Value};

use super::compare::plain;
use super::operations::Operation;

/// Where a story states a fact by its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum FactTarget {
    ForCase,
    WithBooking,
    /// With a decision, a letter or a move on a tracker.
    WithRecord,
}

/// Refuses operations that take facts in place of records, and uploads.
pub(super) fn operation(operation: &Operation) -> Result<(), String> {
    let id = &operation.id;
    if operation.reads_only_policy && operation.writes() {
        return Err(format!("a story may not call {id}: it proves rules through stored records"));
    }
    if operation.sends.as_ref().is_some_and(|media| !media.contains("json")) {
        return Err(format!("a story cannot call {id}, which takes files"));
    }
    Ok(())
}

/// Refuses facts that belong in a record.
pub(super) fn facts(
    operation: &Operation,
    given: &Map<String, Value>,
    policy: &Policy,
) -> Result<(), String> {
    if let Some(fact) = given.get("fact").filter(|_| operation.method == Method::PUT) {
        // No record that staff enter says that there is no match yet.
        let says_none = given.get("value").is_some_and(Value::is_null);
        if !(says_none && ProcessStep::is_progress(&snake(&plain(fact)))) {
            check(&plain(fact), FactTarget::ForCase, policy)?;
        }
    }
    let books = operation.returns == "BookingView";
    let stated = if books { FactTarget::WithBooking } else { FactTarget::WithRecord };
    // A correction or a ratification has the decision one level down.
    let below = given.values().filter_map(|member| member.get("facts"));
    for facts in given.get("facts").into_iter().chain(below) {
        members(Some(facts)).try_for_each(|(fact, _)| check(fact, stated, policy))?;
    }
    Ok(())
}

fn check(fact: &str, stated: FactTarget, policy: &Policy) -> Result<(), String> {
    let dictionary = policy.dictionary();
    // The server says what is wrong with an unknown name.
    let known = dictionary.by_wire_name(fact).or_else(|| dictionary.by_wire_name(&camel(fact)));
    let Some((name, _)) = known else { return Ok(()) };
    if is_of_case(name) {
        return Err(format!("`{fact}` is a field of the case: use createCase or updateCase"));
    }
    let kinds = records_giving(policy, name);
    let is_held = match stated {
        FactTarget::ForCase => !kinds.is_empty(),
        FactTarget::WithBooking => !kinds.is_empty() && !kinds.contains(&RecordKind::Booking),
        // A decision names the option and the orders that it chooses, but not when something happened to the child.
        FactTarget::WithRecord => {
            kinds == [RecordKind::CareEvent] && name.as_str().ends_with("_on")
        }
    };
    if !is_held {
        return Ok(());
    }
    let records: Vec<String> = kinds.into_iter().map(record).collect();
    Err(format!("a record holds the fact `{fact}`, so enter it there: {}", records.join(", or ")))
}

fn record(kind: RecordKind) -> String {
    plain(&serde_json::to_value(kind).unwrap_or_default()).replace('_', " ")
}
