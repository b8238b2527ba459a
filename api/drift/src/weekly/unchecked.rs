//! Distinguishes missing facts from unchecked ones. A fact is not reported as missing if none of the child's sources can
//! supply it.

use std::collections::BTreeSet;

use permanence_cases::facts::sheet::Sheet;
use permanence_core::care::Teller;
use permanence_core::code::snake;
use permanence_core::contract::fact;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::{IfUnknown, Policy};
use permanence_core::vocabulary::Supplier;
use permanence_core::weekly::Reason;
use permanence_core::{Certainty, Code, FactName, Finding};

const OF_REVIEWS: [&str; 3] =
    [fact::REVIEWS, fact::FIRST_STATUTORY_REVIEW_ON, "short_breaks_reviewed_on"];

/// What the sources of a child can show, beside episodes.
#[derive(Clone, Copy)]
pub(super) struct Reach {
    steps: bool,
    plans: bool,
    matches: bool,
    /// A return must not have the reviews of short breaks (its check 399).
    reviews: bool,
}

/// What could not be checked for a child.
#[derive(Default)]
pub(crate) struct Unchecked {
    /// The facts that no source shows, by their names in the API.
    facts: Vec<String>,
    /// The matters in which every doubt comes from such a fact.
    matters: Vec<Code>,
}

impl Reach {
    pub(super) fn of(sheet: &Sheet<'_>) -> Self {
        let mut listed = sheet.child.listed.iter().flat_map(|list| &list.facts);
        let has_breaks = sheet.value("legal_status").is_some_and(|it| it == "short_breaks");
        let is_in_returns_only = sheet.child.listed.is_empty()
            && sheet.child.events.iter().all(|it| Teller::of(&it.source) == Teller::Ssda903);
        Self {
            reviews: !(has_breaks && is_in_returns_only),
            steps: sheet.complete.steps.is_some(),
            plans: sheet.complete.plans.is_some(),
            matches: listed.any(|it| it.name == fact::MATCHED_ON),
        }
    }

    /// `rejected` are the facts with a stored value that cannot be used: those are missing.
    pub(super) fn unchecked(
        self,
        findings: &[Finding],
        rejected: &BTreeSet<FactName>,
        policy: &Policy,
    ) -> Unchecked {
        let dictionary = policy.dictionary();
        let starts: Vec<&String> =
            findings.iter().filter_map(|it| missing_start(it, policy)).collect();
        let is_hidden = |name: &&String| {
            let name = snake(name);
            dictionary.get(&name).is_some()
                && !starts.iter().any(|start| snake(start) == name)
                && !rejected.contains(name.as_str())
                && (!self.shows(dictionary.vocabulary().supplier(&name))
                    || (!self.reviews && OF_REVIEWS.contains(&name.as_str())))
        };
        let (mut facts, mut hidden, mut open) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        for finding in findings.iter().filter(|it| it.certainty == Certainty::CannotBeKnown) {
            let own: Vec<&String> = finding.missing.iter().filter(is_hidden).collect();
            let is_open = own.is_empty() || missing_start(finding, policy).is_some();
            let matters = if is_open { &mut open } else { &mut hidden };
            matters.insert(finding.matter.as_ref().unwrap_or(&finding.code));
            facts.extend(own);
        }
        Unchecked {
            facts: facts.into_iter().cloned().collect(),
            matters: hidden.difference(&open).copied().cloned().collect(),
        }
    }

    fn shows(self, supplier: Option<Supplier>) -> bool {
        match supplier {
            _ if self.steps => true,
            Some(Supplier::Case | Supplier::CareHistory) => true,
            Some(Supplier::Plans) => self.plans,
            Some(Supplier::AdoptionList) => self.matches,
            _ => false,
        }
    }
}

/// The first day of a deadline that is known to run. It is missing even if no source shows it, or the child would be on no list.
fn missing_start<'a>(finding: &'a Finding, policy: &Policy) -> Option<&'a String> {
    finding.missing.iter().filter(|_| finding.due_on.is_none()).find(|name| {
        finding.clauses.iter().flat_map(|id| policy.rules_of(id)).any(|rule| {
            rule.if_unknown == IfUnknown::Report
                && matches!(&rule.rule, Mechanism::DueDate(due) if due.from.iter().any(|it| it.fact.is_camel(name)))
        })
    })
}

impl Unchecked {
    pub(crate) fn has_fact(&self, name: &str) -> bool {
        self.facts.iter().any(|it| it == name)
    }

    pub(crate) fn has_reason(&self, reason: &Reason) -> bool {
        self.matters.contains(&reason.matter)
    }
}
