//! The facts that the server supplies for each capability when it evaluates stored records.

use std::collections::BTreeSet;

use super::fact;
use super::origin::{forms, of_requests};
use super::source::records_giving;
use crate::code::FactName;
use crate::evaluation::Capability;
use crate::mechanism::Context;
use crate::rulebook::{About, Policy, ProcessStep, Rule, SURROUNDINGS};

/// The facts that a rule reads but that the server never sends with its questions: the day of a decision in a rule about a child,
/// or the age of a child in a rule on the quorum.
pub fn never_supplied(policy: &Policy, rule: &Rule) -> Vec<FactName> {
    let mut read = read_by(policy, rule);
    let mut asked = capabilities(policy, rule);
    if rule.creates.as_ref().is_some_and(|creates| creates.occasion.is_some()) {
        asked.push(Capability::Checkpoints);
    }
    read.retain(|name| !asked.iter().any(|capability| is_supplied(policy, *capability, name)));
    read.into_iter().collect()
}

/// The facts that a rule takes from the question, and not from the entries under `for_each`.
pub(super) fn read_by(policy: &Policy, rule: &Rule) -> BTreeSet<FactName> {
    let mut read = BTreeSet::new();
    rule.facts(&mut read);
    let members = rule.for_each.as_ref().map(|each| each.members(policy.dictionary()));
    &read - &members.unwrap_or_default()
}

/// The capabilities whose questions a rule answers.
pub(super) fn capabilities(policy: &Policy, rule: &Rule) -> Vec<Capability> {
    let own = rule.clauses.iter().filter_map(|id| policy.clause(id)?.capability());
    let all: BTreeSet<Capability> = own.chain(rule.also.iter().copied()).collect();
    all.into_iter().collect()
}

/// Whether the server can have a fact when it asks a capability.
pub(super) fn is_supplied(policy: &Policy, capability: Capability, name: &FactName) -> bool {
    let text = name.as_str();
    let is_in = |groups: &[&[&str]]| groups.iter().any(|group| group.contains(&text));
    let rulebook = &policy.rulebook;
    let is_field = |about: About| forms(policy, name, about).next().is_some();
    // Users can set any fact on a case, except those that describe a single occasion such as a meeting.
    let of_child =
        || of_requests(text).next().is_none() || !records_giving(policy, name).is_empty();
    let of_booking = || of_child() || is_in(&[fact::OF_SITTING, fact::OF_BOOKING]);
    let of_decision = || of_booking() || is_in(&[fact::OF_DECISION, fact::OF_POSTS]);
    if is_in(&[&SURROUNDINGS, &[ProcessStep::TRACKED_FROM]]) {
        return true;
    }
    match capability {
        Capability::Sittings => {
            is_in(&[&[fact::PANEL_DATE, fact::STARTS_AT], &Context::PERIOD])
                || is_field(About::Council)
                || rulebook.duties.iter().any(|duty| duty.fact.as_ref() == Some(name))
        }
        Capability::Quorum => {
            is_in(&[fact::OF_SITTING, fact::OF_MEMBERSHIP, &[fact::REQUEST_TYPE]])
                || is_field(About::Council)
                || rulebook.panels.iter().any(|panel| fact::members_of(&panel.code) == text)
        }
        Capability::Booking | Capability::Routing => of_booking(),
        Capability::Paperwork => of_booking() || is_in(&[&[fact::DECIDED_BY, fact::REASON]]),
        Capability::Decision | Capability::FollowUp => of_decision(),
        Capability::UrgentDecision => {
            of_child() || is_in(&[fact::OF_DECISION, &[fact::REQUEST_TYPE, fact::RATIFIED_BY]])
        }
        Capability::Checkpoints => of_child(),
        Capability::Exceptions => of_child() || text == fact::SIGNATURES,
        Capability::PlanCheck => {
            of_child()
                || text == fact::REQUEST_TYPE
                || is_field(About::Case)
                || is_field(About::Council)
        }
        Capability::Tracking => {
            let mut fields = rulebook.trackers.iter().flat_map(|tracker| tracker.fields());
            of_child()
                || is_in(&[fact::OF_DRIFT, &[fact::OUTCOME]])
                || fields.any(|(field, _)| name.is_camel(field))
        }
        Capability::Reports => of_child() || is_in(&[fact::OF_REPORT, &Context::PERIOD]),
    }
}
