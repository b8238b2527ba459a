//! The conditions under which children join a tracker, or one of its sections.

use std::collections::BTreeSet;

use super::mistakes::Checker;
use super::{Policy, Rulebook, Tracker};
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::Question;
use crate::mechanism::Context;

/// A section whose condition a child meets.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FittingSection {
    /// The tracker.
    pub tracker: Code,
    /// The section; `None` if the tracker has none.
    pub section: Option<Code>,
}

impl Tracker {
    /// Its conditions in the order of the rulebook, each with its section.
    pub fn conditions(&self) -> impl Iterator<Item = (Option<&Code>, &Condition)> {
        let of_sections =
            self.sections.iter().filter_map(|it| Some((Some(&it.code), it.when.as_ref()?)));
        self.when.iter().map(|when| (None, when)).chain(of_sections)
    }

    /// Whether this section has a condition; with `None`, whether the tracker itself has one.
    pub fn has_condition(&self, section: Option<&Code>) -> bool {
        self.conditions().any(|(own, _)| own == section)
    }

    pub(super) fn check_conditions(&self, found: &mut Checker<'_>) {
        if self.when.is_some() && !self.sections.is_empty() {
            found.about("when", "a tracker with sections must have when on each section instead");
        }
        if self.when.is_some() && self.follows_decisions {
            found.about("when", "a tracker that follows decisions must have no when");
        }
        let mut facts = BTreeSet::new();
        self.conditions().for_each(|(_, when)| when.facts(&mut facts));
        facts.iter().for_each(|fact| found.fact(fact));
    }
}

impl Rulebook {
    /// Whether children join one of its trackers by a condition.
    pub fn has_tracker_conditions(&self) -> bool {
        self.trackers.iter().flat_map(Tracker::conditions).next().is_some()
    }

    /// The facts that the trackers' conditions name, derived ones included.
    pub fn facts_of_tracker_conditions(&self) -> BTreeSet<FactName> {
        let mut facts = BTreeSet::new();
        for (_, when) in self.trackers.iter().flat_map(Tracker::conditions) {
            when.facts(&mut facts);
        }
        facts
    }
}

impl Policy {
    /// The sections whose conditions hold for a child, in the order of the rulebook.
    pub fn fitting_sections(&self, question: &Question) -> Vec<FittingSection> {
        let named = self.rulebook.facts_of_tracker_conditions();
        let question = self.with_derived_facts(&named, question);
        let context = Context::new(self, question.as_of, &question.facts);
        let mut fitting = Vec::new();
        for tracker in &self.rulebook.trackers {
            let met = tracker.conditions().filter(|(_, when)| when.holds(&context));
            fitting.extend(met.map(|(section, _)| FittingSection {
                tracker: tracker.code.clone(),
                section: section.cloned(),
            }));
        }
        fitting
    }
}
