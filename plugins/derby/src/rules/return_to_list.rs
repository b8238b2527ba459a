//! DER-REMOVAL-02: a removed case returns to the list only if the team manager asks and the chair of its session agrees.
//!
//! Passes: a match, requested by `team_manager`, agreed by `head_of_service_specialist_services`.
//! Fails: requested by `social_worker` (`role_not_authorised`); agreed by a person who does not chair that session
//! (`decision_maker_not_authorised`).

use permanence_core::facts::FactValue;
use permanence_core::{Code, Effect, FactName};
use permanence_plugin::answering::{finding, give, raise};
use permanence_plugin::{ClauseAnswer, Context, Rule};
use serde_json::Value;

/// The only role that may ask.
const ASKS: &str = "team_manager";
/// Codes for the chair's consent.
const YES: [&str; 2] = ["agreed", "approved"];
/// The refusals, each with its code and message.
const NOT_ASKED: (&str, &str) =
    ("role_not_authorised", "Only the team manager may ask for a case to stay on the list.");
const NOT_AGREED: (&str, &str) = (
    "decision_maker_not_authorised",
    "Only the chair of the session in which the case is heard may keep it on the list.",
);
/// Codes for the chair that do not name a post.
const CHAIR: [&str; 2] = ["panel_chair", "chair"];

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let facts = context.facts();
    let asked_by = facts.code("requested_by");
    let decided_by = facts.code("decided_by");
    let back = is_granted(context);
    // A case that was never removed stays listed, whatever happens to the request.
    let status = match facts.code("item_status") {
        _ if back => "listed",
        Some(status) => status.as_str(),
        None => "removed_from_list",
    };
    give(&mut answer, "item_status", status);
    give(&mut answer, "maintained_by_chair", back);
    give(&mut answer, "accepted", true);
    give(&mut answer, "error", Value::Null);
    // A role that is known to be missing is not the right one.
    let none = |name: &str| facts.get(name) == Some(&FactValue::None);
    let ((code, message), missing_fact) =
        if none("requested_by") || asked_by.is_some_and(|role| *role != ASKS) {
            (NOT_ASKED, None)
        } else if none("decided_by") || decided_by.is_some_and(|role| !may_decide(context, role)) {
            (NOT_AGREED, None)
        } else if decided_by.is_none() {
            // The chair has not answered yet.
            give(&mut answer, "accepted", Value::Null);
            return answer;
        } else if asked_by.is_none() {
            (NOT_ASKED, FactName::new("requested_by").ok())
        } else {
            return answer;
        };
    give(&mut answer, "accepted", false);
    give(&mut answer, "error", code);
    let refusal = raise(&mut answer, finding(context, rule, code, Effect::Block, message));
    // A refusal because a fact is missing is uncertain: only this fact can settle it.
    if let Some((refusal, fact)) = refusal.zip(missing_fact) {
        context.unsettled(refusal, &[fact]);
    }
    answer
}

/// Whether the team manager asked, and the chair of the session agreed.
pub(crate) fn is_granted(context: &Context<'_>) -> bool {
    let facts = context.facts();
    let denied = ["agreed", "chair_consent"]
        .into_iter()
        .any(|name| facts.get(name) == Some(&FactValue::Boolean(false)))
        || facts.code("chair_decision").is_some_and(|decision| !YES.contains(&decision.as_str()));
    !denied
        && facts.code("requested_by").is_some_and(|role| *role == ASKS)
        && facts.code("decided_by").is_some_and(|role| may_decide(context, role))
}

/// The recorded chair may decide. If none is recorded, any role that chairs the session by the policy, or by our interpretation
/// of it, may.
fn may_decide(context: &Context<'_>, role: &Code) -> bool {
    if CHAIR.contains(&role.as_str()) {
        return true;
    }
    let facts = context.facts();
    if let Some(chair) = facts.code("chair") {
        return chair == role;
    }
    let Some(panel) = context.panel() else {
        return false;
    };
    let sessions = match facts.code("session") {
        Some(named) => panel.sessions.iter().filter(|session| session.code == *named).collect(),
        // The session is unknown, so the chair of any session is accepted.
        None if facts.code("request_type").is_none() => panel.sessions.iter().collect(),
        None => panel.sessions_for(facts.code("request_type"), facts.code("service")),
    };
    sessions.into_iter().any(|session| session.chair.contains(role))
}
