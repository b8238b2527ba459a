//! Decides what it means that a step, such as a meeting, has no record.
//!
//! From the day on which the council began to record its steps in this service, a step without a record was not taken. Before
//! that day, it is unknown.

use std::collections::BTreeSet;

use super::last_day::is_of_records;
use crate::code::{FactName, camel, snake};
use crate::contract::fact;
use crate::evaluation::{Certainty, Effect, Finding};
use crate::facts::FactType;
use crate::mechanism::{Context, Mechanism};
use crate::rulebook::{ProcessStep, Rule};
use crate::vocabulary::Supplier;

/// Sets the certainty of a finding about steps that are not on record.
pub(super) fn settle(context: &Context<'_>, rule: &Rule, finding: &mut Finding) {
    let facts = context.facts();
    if facts.is_absent(fact::STEPS_UNKNOWN_UNTIL) {
        return;
    }
    let would_be_recorded = ProcessStep::would_be_recorded(facts, finding);
    // Plans have a separate source, so a separate fact says whether they are complete.
    let is_complete = |name: &FactName| match facts.boolean(fact::PLANS_COMPLETE) {
        Some(is_complete) if *name == fact::PERMANENCE_PLAN_ON => is_complete,
        _ => would_be_recorded && ProcessStep::is_on_record(facts, name.as_str()),
    };
    let needed: BTreeSet<FactName> =
        meeting(rule).iter().flat_map(|name| context.would_settle(name)).collect();
    if !rule.certain_when.as_ref().is_some_and(|it| it.holds(context)) {
        let is_unasked =
            |it: &&FactName| ProcessStep::is_progress(it.as_str()) && context.is_absent(it);
        finding.lacks(needed.iter().filter(is_unasked).cloned());
    }
    let steps = needed.iter().filter(|name| is_step(context, name) && context.is_absent(name));
    let (not_taken, unknown): (Vec<&FactName>, Vec<_>) = steps.partition(|it| is_complete(it));
    let had_doubt = !finding.missing.is_empty();
    // A deadline without a due date lacks the day that it counts from. That day is not a step that staff have left out.
    if finding.due_on.is_some() || !matches!(rule.rule, Mechanism::DueDate(_)) {
        finding.missing.retain(|name| !not_taken.iter().any(|step| step.is_camel(name)));
    }
    if !finding.missing.is_empty() {
        return;
    }
    let rests_on_silence =
        rule.certain_when.is_none() && !unknown.is_empty() && unknown.len() == needed.len();
    let is_earlier = !would_be_recorded && finding.effect == Effect::Flag && is_of_records(facts);
    if is_earlier && (rule.step.is_some() || rests_on_silence) {
        finding.certainty = Certainty::CannotBeKnown;
        finding.missing.extend(unknown.iter().map(|it| it.camel()));
        finding.missing.extend(unknown.is_empty().then(|| camel(ProcessStep::TRACKED_FROM)));
    } else if had_doubt {
        let mut anchors = finding.evidence.keys().filter_map(|it| FactName::new(snake(it)).ok());
        let is_bound = anchors.any(|anchor| context.is_lower_bound(&anchor));
        finding.certainty = if is_bound { Certainty::AtLeast } else { Certainty::Certain };
    }
}

/// Makes a finding unknown if no child at all has its step on record. A missing record then proves nothing.
pub(super) fn doubt_if_never_recorded(context: &Context<'_>, rule: &Rule, finding: &mut Finding) {
    if rule.step.is_none() || context.facts().list(ProcessStep::ON_RECORD).is_empty() {
        return;
    }
    let sources = |name: &FactName| context.policy().dictionary().sources(name).to_vec();
    let mut steps: BTreeSet<FactName> = meeting(rule).iter().flat_map(sources).collect();
    steps.retain(|name| is_step(context, name) && *name != ProcessStep::TRACKED_FROM);
    if let Mechanism::DueDate(due) = &rule.rule {
        // A derived fact for the step may also read the day from which the time limit counts, which is not itself a step.
        let starts: BTreeSet<FactName> = due.from.iter().flat_map(|it| sources(&it.fact)).collect();
        if !steps.is_subset(&starts) {
            steps.retain(|name| !starts.contains(name));
        }
    }
    let is_recorded = |name: &FactName| ProcessStep::is_on_record(context.facts(), name.as_str());
    if !steps.is_empty() && !steps.iter().any(is_recorded) {
        finding.certainty = Certainty::CannotBeKnown;
        finding.missing.retain(|name| !steps.iter().any(|step| step.is_camel(name)));
        // A deadline in the short format also reads a second list of the same hearings that goes further back.
        let is_wider = |name: &&FactName| {
            let mut narrower = ["_also_before_care", "_ever"]
                .into_iter()
                .filter_map(|it| name.as_str().strip_suffix(it));
            narrower.any(|it| steps.contains(it))
        };
        finding.missing.extend(steps.iter().filter(|it| !is_wider(it)).map(FactName::camel));
    }
}

/// The facts that can satisfy a rule, such as those under `met_by`.
fn meeting(rule: &Rule) -> BTreeSet<FactName> {
    let mut named: BTreeSet<FactName> = rule.settled_by.iter().cloned().collect();
    match &rule.rule {
        Mechanism::DueDate(due) => named.extend(due.met_facts().cloned()),
        Mechanism::MustBeRecorded(must) => must.requires.facts(&mut named),
        _ => {}
    }
    named
}

/// Whether a fact has dates of the council's own work, which the care history does not give.
fn is_step(context: &Context<'_>, name: &FactName) -> bool {
    let dictionary = context.policy().dictionary();
    dictionary.get(name.as_str()).is_some_and(|fact| has_days(&fact.kind))
        && ![fact::REVIEW_ON, fact::OPTION_CHOSEN_ON].contains(&name.as_str())
        && !ProcessStep::is_progress(name.as_str())
        && !matches!(
            dictionary.vocabulary().supplier(name.as_str()),
            Some(Supplier::Case | Supplier::CareHistory)
        )
}

fn has_days(kind: &FactType) -> bool {
    match kind {
        FactType::Date | FactType::DateTime | FactType::Dated { .. } => true,
        FactType::List(kind) => has_days(kind),
        FactType::OneOf(kinds) => kinds.iter().any(has_days),
        _ => false,
    }
}
