//! Builds the form for `correctDecision`, and fills it in with the recorded decision.

use itertools::Itertools as _;
use permanence_core::life_cycle::BookingMove;
use permanence_core::outcomes::AllowedOutcome;
use permanence_core::rulebook::Policy;
use permanence_http::fixed_fields;
use permanence_service::{Caller, CouncilContext, ServiceError};
use serde_json::{Map, Value, json};

use crate::bookings::carers;
use crate::bookings::item::Item;
use crate::bookings::views_forms::recommendation;
use crate::decisions::outcomes::outcomes_of;
use crate::decisions::record::{DecisionKind, REVIEW, on_behalf_of};
use crate::decisions::service::{DecisionWithTasks, NewDecision};
use crate::offers::forms::outcomes_for_caller;
use crate::offers::schemas::add_field;
use crate::tasks::record::{Task, TaskState};

/// The outcomes to which the caller can correct a decision or a recommendation.
pub(super) async fn outcomes(
    context: &CouncilContext,
    item: &Item,
    decided: &DecisionWithTasks,
) -> Result<Vec<AllowedOutcome>, ServiceError> {
    let (mut open, policy) = (item.clone(), context.policy(item.sitting.held_on)?);
    open.booking.status = item.booking.after(BookingMove::Reopen).unwrap_or(item.booking.status);
    open.awaited = None;
    let mut all;
    if decided.decision.kind == DecisionKind::Recommendation {
        all = outcomes_of(context, &open)?;
        let listed = all.clone();
        for outcome in &mut all {
            let own = listed.iter().filter(|it| it.code == outcome.code).cloned().collect_vec();
            outcome.schema = recommendation(context, policy, &own);
        }
    } else {
        let (allowed, offered) = Box::pin(outcomes_for_caller(context, &open)).await?;
        let is_offered = |outcome: &AllowedOutcome| {
            outcome.code == decided.decision.outcome
                || offered.iter().any(|code| outcome.code == **code)
        };
        all = allowed.into_iter().filter(is_offered).collect_vec();
    }
    for outcome in &mut all {
        if let Some(action) = outcome.schema.pointer_mut("/properties/actions/items") {
            let kept = json!({ "type": "string", "readOnly": true });
            add_field(action, "continuesId", kept.clone(), false);
            add_field(action, "assignedTo", kept, false);
        }
        let sent = decided.decision.details.facts.as_ref();
        if let Some(sent) = sent.filter(|_| outcome.code == decided.decision.outcome) {
            add_facts(&mut outcome.schema, policy, sent);
        }
        fixed_fields::mark(&mut outcome.schema);
    }
    Ok(all)
}

/// Adds a field for each fact that was sent with the decision.
/// The rules would not ask for these again, because the child's records now supply them.
fn add_facts(form: &mut Value, policy: &Policy, sent: &Map<String, Value>) {
    let dictionary = policy.dictionary();
    let empty = json!({ "title": "What the policy asks for", "type": "object", "properties": {} });
    let mut facts = form.pointer("/properties/facts").cloned().unwrap_or(empty);
    for (name, value) in sent {
        let field = dictionary.by_wire_name(name).and_then(|(it, _)| dictionary.field(it, &[]));
        let fits = |field: &Value| match (field.get("type").and_then(Value::as_str), value) {
            (Some("array"), Value::Array(items)) => items.iter().all(Value::is_string),
            (Some("boolean"), Value::Bool(_))
            | (Some("string"), Value::String(_))
            | (Some("integer" | "number"), Value::Number(_)) => true,
            _ => false,
        };
        let asked = facts.pointer(&format!("/properties/{name}")).cloned();
        let field = asked.into_iter().chain(field).find(fits);
        add_field(
            &mut facts,
            name,
            field.unwrap_or_else(|| json!({ "type": "string", "readOnly": true })),
            false,
        );
    }
    if !sent.is_empty() {
        add_field(form, "facts", facts, false);
    }
}

/// The body with which the decision would be recorded again. The policy's own tasks are not in it.
pub(super) fn recorded(
    caller: &Caller,
    item: &Item,
    DecisionWithTasks { decision, tasks, case, .. }: &DecisionWithTasks,
) -> Value {
    let is_typed = |task: &&Task| {
        task.details.is_typed_at_panel()
            && task.code != *REVIEW
            && task.status != TaskState::Cancelled
    };
    let action = |task: &Task| {
        let details = &task.details;
        json!({
            "continuesId": task.id, "action": task.code, "description": details.description,
            "responsibleRole": task.responsible_role, "assignedTo": details.assigned_to, "dueOn": task.due_on,
        })
    };
    let (details, sent) = (&decision.details, NewDecision::of(decision));
    let carers =
        Some(carers::shown(&details.carers, caller, Some(case))).filter(|it| !it.is_empty());
    let consensus = decision.consensus.map(|agreed| if agreed { "reached" } else { "not_reached" });
    let mut body = json!({
        "outcome": decision.outcome, "rationale": decision.rationale, "conditions": decision.conditions,
        "timescale": decision.timescale, "consensus": consensus, "memberViews": decision.dissent,
        "chairDecision": sent.chair_decision, "decidedBy": sent.decided_by, "carers": carers,
        "decidedOn": Some(decision.decided_on).filter(|on| *on != item.sitting.held_on),
        "actions": tasks.iter().filter(is_typed).map(action).collect_vec(),
        "onBehalfOf": on_behalf_of(decision), "reviewOn": details.review_on,
    });
    remove_nulls(&mut body);
    if let (Value::Object(members), Some(facts)) = (&mut body, details.facts.clone()) {
        members.insert("facts".to_owned(), facts.into());
    }
    body
}

fn remove_nulls(value: &mut Value) {
    match value {
        Value::Object(members) => {
            members.retain(|_, it| !it.is_null());
            members.values_mut().for_each(remove_nulls);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_nulls),
        _ => {}
    }
}
