//! Determines who decided, and whether the chair still has to (BRA-DECISION-02).
//!
//! If all members agree, the panel decided. If one member dissents, the views are recorded and the Head of Service, in the chair,
//! approves, the chair decided. Without the views, the chair's decision or an eligible chair, the record is refused.
//! So is an outcome that is not the chair's.

use permanence_core::facts::FactValue;
use permanence_core::{Effect, FactName};
use permanence_plugin::answering::{finding, give, labelled, raise};
use permanence_plugin::reading::{entries, value};
use permanence_plugin::{ClauseAnswer, Context, Rule};
use serde_json::Value;

use crate::ask::{role, text_or_member, unknown, word, yes};

const DIFFERS: &str = "chair_decision_differs";
const CHAIRS: [&str; 3] = ["head_of_service", "through_care_service_manager", "panel_chair"];

fn dissents(view: &FactValue) -> bool {
    let is = |name: &str, answer: bool| view.member(name) == Some(&FactValue::Boolean(answer));
    let says = text_or_member(view, "view");
    is("dissents", true)
        || is("agrees", false)
        || says.is_some_and(|view| {
            [
                "opposes",
                "opposed",
                "oppose",
                "dissents",
                "dissented",
                "dissent",
                "dissenting",
                "against",
                "disagrees",
                "disagreed",
                "disagree",
                "objects",
                "objected",
                "object",
                "no",
                "not_agreed",
                "not_approved",
                "rejected",
                "reject",
            ]
            .contains(&view)
        })
}

/// The recorded chair. If none is recorded, the first eligible chair among those present (BRA-CHAIR-01).
fn chair<'a>(context: &Context<'a>) -> Option<&'a str> {
    if !context.facts().is_absent("chair") {
        return word(context, "chair");
    }
    let present: Vec<&str> = entries(context, "present").into_iter().filter_map(role).collect();
    ["head_of_service", "through_care_service_manager"]
        .into_iter()
        .find(|chair| present.contains(chair))
}

/// Whether the members agreed; `None` if unknown. A single dissent means that they did not agree.
fn consensus(context: &Context<'_>) -> Option<bool> {
    let views: Vec<&FactValue> = match value(context, "member_views") {
        Some(FactValue::List(views)) => views.iter().collect(),
        Some(FactValue::Record(by_role)) => by_role.values().collect(),
        _ => Vec::new(),
    };
    if views.iter().copied().any(dissents) || yes(context, "dissenting_members") {
        return Some(false);
    }
    let stated = context.facts().boolean("consensus");
    stated.or_else(|| (!views.is_empty()).then_some(true))
}

pub(super) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let recorded = value(context, "outcome").map_or(Value::Null, FactValue::to_json);
    let agreed = consensus(context);
    let chair_decided =
        value(context, "chair_decision").and_then(|decision| text_or_member(decision, "outcome"));
    let chair = chair(context);
    let chair_may = chair.is_some_and(|role| CHAIRS.contains(&role));
    let heard = !unknown(context, "member_views") || yes(context, "dissenting_members");
    give(&mut answer, "chair", chair);
    give(&mut answer, "consensus", agreed);
    give(&mut answer, "error", Value::Null);
    let differs = recorded.as_str().zip(chair_decided).is_some_and(|(one, other)| one != other);
    let (accepted, decided_by, outcome) = match agreed {
        _ if differs => (Some(false), None, Value::Null),
        None => (None, None, recorded),
        Some(true) if recorded.is_null() => (Some(true), Some("panel"), chair_decided.into()),
        Some(true) => (Some(true), Some("panel"), recorded),
        Some(false) if chair_may && heard && chair_decided.is_some() => {
            (Some(true), Some("panel_chair"), chair_decided.into())
        }
        Some(false) => (Some(false), None, Value::Null),
    };
    give(&mut answer, "accepted", accepted);
    give(&mut answer, "decided_by", decided_by);
    give(&mut answer, "outcome", outcome);
    if differs {
        give(&mut answer, "error", DIFFERS);
        let message =
            "The outcome must be the chair's decision, because the chair has the last word.";
        raise(&mut answer, finding(context, rule, DIFFERS, Effect::Block, message));
    } else if accepted == Some(false) {
        give(&mut answer, "error", "chair_decision_required");
        let refusal = labelled(context, rule, "chair_decision_required", Effect::Block);
        // The chair's decision is recorded, but nothing says who was in the chair.
        let chairless = ["chair", "present"].iter().all(|name| context.facts().is_absent(name));
        if let Some(raised) = raise(&mut answer, refusal)
            && heard
            && chair_decided.is_some()
            && chairless
            && let Ok(name) = FactName::new("chair")
        {
            context.unsettled(raised, &[name]);
        }
    }
    answer
}
