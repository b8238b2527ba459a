//! Counts the children by the facts that their records lack, and says what would settle each.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use permanence_cases::facts::written::{expected, is_kept_as_records};
use permanence_core::code::snake;
use permanence_core::contract::fact;
use permanence_core::facts::Dictionary;
use permanence_core::rulebook::ProcessStep;
use permanence_core::{ClauseId, Finding};

use super::sources::{CONSISTENT_RECORDS, VALID_DATA};
use crate::steps::remedy::remedy_of_episode;
use crate::weekly::caseload::entry::Entry;

/// Describes a council's earlier steps, in words that can follow "Not checked:".
pub(super) const EARLIER_STEPS: &str =
    "the council's own steps that were due before it began to record them here";

/// A fact that the records of some children lack.
pub struct MissingFact {
    /// Its name in the API.
    pub name: String,
    /// What it means, as a sentence.
    pub description: String,
    /// How to supply it, as a sentence.
    pub remedy: String,
    /// What to write in an imported table; `None` if only other records can supply it.
    pub expected_form: Option<String>,
    pub children: usize,
    /// How many of these `children` have no source that could supply the fact.
    pub not_checked: usize,
    /// The clauses that cannot be checked.
    pub clauses: BTreeSet<ClauseId>,
}

/// The counts of one group of children, by fact.
#[derive(Default)]
pub(super) struct MissingCounts(BTreeMap<String, Count>);

#[derive(Default)]
struct Count {
    children: usize,
    not_checked: usize,
    clauses: BTreeSet<ClauseId>,
}

impl MissingCounts {
    pub(super) fn add(&mut self, child: &Entry) {
        let mut counted = BTreeSet::new();
        for reason in &child.now.unknown {
            for name in &reason.missing {
                let is_hidden = child.unchecked.has_fact(name);
                // If a matter is not checked, supplying its other facts would not settle it, so they are not counted.
                if is_hidden || !child.unchecked.has_reason(reason) {
                    let (count, is_first) =
                        (self.0.entry(name.clone()).or_default(), counted.insert(name));
                    count.children += usize::from(is_first);
                    count.not_checked += usize::from(is_first && is_hidden);
                    count.clauses.extend(reason.clauses.iter().cloned());
                }
            }
        }
    }
}

/// The facts of all groups, the most frequent first.
pub(super) fn missing_facts<'a>(
    groups: impl Iterator<Item = &'a MissingCounts>,
    dictionary: &Dictionary,
    is_untracked_step: impl Fn(&ClauseId) -> bool,
) -> Vec<MissingFact> {
    let mut facts: BTreeMap<&str, MissingFact> = BTreeMap::new();
    for (name, count) in groups.flat_map(|group| &group.0) {
        let fact = facts.entry(name).or_insert_with(|| MissingFact::new(name, dictionary));
        fact.children += count.children;
        fact.not_checked += count.not_checked;
        fact.clauses.extend(count.clauses.iter().cloned());
    }
    let mut missing: Vec<MissingFact> = facts.into_values().collect();
    for fact in missing.iter_mut().filter(|fact| fact.name != Finding::NEWER_DATA) {
        if !fact.clauses.is_empty() && fact.clauses.iter().all(&is_untracked_step) {
            fact.remedy.push_str(" Or set the day from which the council's own steps are tracked.");
        }
    }
    missing.sort_by_key(|fact| Reverse(fact.children));
    missing
}

impl MissingFact {
    /// The number of children who are on the list of missing data because of this fact.
    pub const fn with_missing_data(&self) -> usize {
        self.children - self.not_checked
    }

    fn new(name: &str, dictionary: &Dictionary) -> Self {
        let means = dictionary.by_wire_name(name).map(|(_, fact)| fact.means.as_str());
        let (description, remedy) = match snake(name).as_str() {
            _ if name == Finding::NEWER_DATA => (
                Some("What has happened since the last day of the data."),
                "Import newer files, or run the sync.",
            ),
            _ if name == VALID_DATA => (
                Some("Values of the last sync that cannot be used."),
                "Correct them in the case system.",
            ),
            _ if name == CONSISTENT_RECORDS => (
                Some("The right dates of reviews and plans that do not fit the other records."),
                "Correct or withdraw these records.",
            ),
            fact::LOOKED_AFTER => (
                Some("Whether the child is still in care."),
                "Import or record the current episode, or the end of care with its reason.",
            ),
            fact::REVIEWS | fact::FIRST_STATUTORY_REVIEW_ON | fact::SECOND_STATUTORY_REVIEW_ON => (
                means,
                "Import Annex A list 8 or the reviews of earlier returns, or record the review. In a sync, send every review, and mark the first episode as the start of care.",
            ),
            fact::PERMANENCE_PLAN_ON | fact::HAS_PERMANENCE_PLAN | fact::OPTION => (
                means,
                "Import Annex A list 8 or a complete SSD extract with the permanence plans, or record the plan. In a sync, send every plan, and declare the plans complete.",
            ),
            fact::OPTION_CHOSEN_ON => {
                (means, "Record the plan with its day and its option, or fill in that day.")
            }
            fact::MATCHED_ON | fact::SHOBPA_DECISION_ON => (
                means,
                "Import Annex A list 10 or an SSD extract, or record the day on the case. In a sync, send the decision for adoption with the day of the match.",
            ),
            ProcessStep::TRACKED_FROM => (
                Some("The council's own steps that were due before it began to record them here."),
                "Record them on the case.",
            ),
            other => (
                means,
                remedy_of_episode(other)
                    .unwrap_or("Record it on the case, or record that there is none."),
            ),
        };
        let given = dictionary.by_wire_name(name).filter(|(name, _)| {
            !is_kept_as_records(name.as_str()) && dictionary.derived_from(name.as_str()).is_none()
        });
        Self {
            expected_form: given.map(|(name, fact)| expected(name, &fact.kind, dictionary)),
            name: name.to_owned(),
            description: description.unwrap_or(name).to_owned(),
            remedy: remedy.to_owned(),
            children: 0,
            not_checked: 0,
            clauses: BTreeSet::new(),
        }
    }
}
