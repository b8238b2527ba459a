//! Decisions from before the council used this service. They have no booking, are not checked by rules and create no
//! tasks. They supply the same facts about a child as any other panel decision.
//!
//! An invented booking would need exceptions in every rule on papers, quorum and minutes.

use permanence_core::Code;
use permanence_core::code::camel;
use permanence_core::contract::code::PANEL;
use permanence_core::contract::fact;
use permanence_service::codes::known_code;
use permanence_service::fact_sheet::read_sent;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::judgement::not_ahead;
use super::preparation::unjudged;
use super::record::{Decision, DecisionKind};
use super::service::NewDecision;

/// A past decision to import.
#[derive(Debug, Clone, PartialEq)]
pub struct PastDecision {
    pub case_id: CaseId,
    pub request_type: Option<Code>,
    /// Default: the first panel that hears this type of request, or else the council's first panel.
    pub panel: Option<Code>,
    pub decision: NewDecision,
}

#[must_use]
pub fn is_history(decision: &Decision) -> bool {
    decision.details.history
}

/// Builds the record of a past decision.
/// Its codes are checked against today's edition of the policy, whose rules will read it.
///
/// # Errors
/// [`ServiceError::Invalid`] for an unknown code or fact, or an impossible date.
pub fn past(context: &CouncilContext, past: PastDecision) -> Result<Decision, ServiceError> {
    let PastDecision { case_id, request_type, panel, decision: new } = past;
    let today = context.services.today();
    let (policy, on) = (context.policy(today)?, new.decided_on.unwrap_or(today));
    not_ahead(on, today)?;
    if new.review_on.is_some_and(|review_on| review_on < on) {
        let message = "The date of the review must not be before the decision.";
        return Err(ServiceError::invalid("/reviewOn", "out_of_range", message));
    }
    known_code(policy, "outcomes", "/outcome", &new.outcome)?;
    if let Some(role) = new.decided_by.as_ref().filter(|role| **role != *PANEL) {
        known_code(policy, "roles", "/decidedBy", role)?;
    }
    read_sent("/facts", &new.facts, policy.dictionary())?;
    let usual = request_type.as_ref().and_then(|it| policy.panel_for(it)).or(policy.panel(None));
    let by = new.decided_by.as_ref().map_or(PANEL, Code::as_str).to_owned();
    let mut decision = unjudged(context, case_id, DecisionKind::Panel, &new, on, by);
    decision.edition.clone_from(&policy.rulebook.edition.id);
    let details = &mut decision.details;
    (details.history, details.request_type) = (true, request_type);
    details.panel = panel.or_else(|| usual.map(|panel| panel.code.clone()));
    (details.review_on, details.on_behalf_of) = (new.review_on, new.on_behalf_of);
    Ok(decision)
}

/// The decision that replaces a past one. Its date, panel and type of request stay, unless the correction has others.
pub(super) fn corrected(
    context: &CouncilContext,
    wrong: &Decision,
    mut new: NewDecision,
) -> Result<Decision, ServiceError> {
    let of_sitting = [
        ("/actions", !new.actions.is_empty()),
        ("/chairDecision", new.chair_decision.is_some()),
        ("/forSiblings", new.for_siblings),
    ];
    if let Some((pointer, _)) = of_sitting.into_iter().find(|(_, is_given)| *is_given) {
        let message = "A decision that is history cannot have this field.";
        return Err(ServiceError::invalid(pointer, "not_allowed", message));
    }
    let today = context.services.today();
    let sent = read_sent("/facts", &new.facts, context.policy(today)?.dictionary())?;
    let (details, panel) = (wrong.details.clone(), sent.code(fact::PANEL).cloned());
    if let Some(panel) = &panel {
        context.panel_at("/facts/panel", today, Some(panel.as_str()))?;
    }
    let request_type = sent.code(fact::REQUEST_TYPE).cloned().or(details.request_type);
    new.facts.retain(|name, _| *name != camel(fact::REQUEST_TYPE) && name != fact::PANEL);
    new.decided_on = new.decided_on.or(Some(wrong.decided_on));
    let (case_id, panel) = (wrong.case_id, panel.or(details.panel));
    past(context, PastDecision { case_id, request_type, panel, decision: new })
}
