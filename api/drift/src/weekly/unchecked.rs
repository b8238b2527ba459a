//! Decides whether an unknown fact is *missing data* or *not checked*.
//!
//! Missing data puts the child on a list, because staff can supply it. A fact is only counted as not checked if the
//! child's files cannot contain it, or if its step was due before the council began to record steps here. A time limit
//! of the law always lists the child.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::facts::complete::Source;
use permanence_cases::facts::sheet::Sheet;
use permanence_cases::syncs::is_quiet;
use permanence_core::care::FactSource;
use permanence_core::code::{camel, snake};
use permanence_core::contract::fact;
use permanence_core::evaluation::Question;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::{IfUnknown, Policy, ProcessStep};
use permanence_core::vocabulary::Supplier;
use permanence_core::weekly::Reason;
use permanence_core::{Certainty, ClauseId, Code, FactName, Facts, Finding, statute};

use super::undated;

const OF_REVIEWS: [&str; 3] =
    [fact::REVIEWS, fact::FIRST_STATUTORY_REVIEW_ON, "short_breaks_reviewed_on"];

/// Which kinds of fact a child's sources can supply, besides episodes and the council's own steps.
#[derive(Clone, Copy)]
pub(super) struct SourceReach {
    plans: bool,
    matches: bool,
    /// False for short breaks that only the statutory return shows: its validation rule 399 forbids their reviews.
    reviews: bool,
    /// Whether files are the source of the child's episodes.
    is_from_files: bool,
    /// Whether a complete SSD extract is among these files. Like a sync, it is the council's daily feed.
    has_complete_extract: bool,
    /// The first day on which the records show the present plan.
    plan_seen_on: Option<NaiveDate>,
    /// See [`undated::earliest_day`].
    undated_plan_from: Option<NaiveDate>,
}

/// What could not be checked for a child.
#[derive(Default)]
pub(crate) struct Unchecked {
    /// The facts that no source shows, by their names in the API.
    facts: Vec<String>,
    /// The matters that are undecided only because of these `facts`.
    matters: Vec<Code>,
    /// The clauses of the findings that depend on such a fact, or on an earlier step.
    pub(super) clauses: BTreeSet<ClauseId>,
    /// Whether a step was due before the council began to record its steps.
    pub(super) has_earlier_step: bool,
    /// The findings on those earlier steps. They are kept only when single children are evaluated.
    pub(super) earlier: Vec<Finding>,
}

impl SourceReach {
    pub(super) fn of(sheet: &Sheet<'_>) -> Self {
        let mut listed = sheet.child.listed.iter().flat_map(|list| &list.facts);
        let is_in_returns_only = sheet.child.listed.is_empty()
            && sheet
                .child
                .events
                .iter()
                .all(|it| FactSource::of(&it.source) == FactSource::Ssda903);
        let has_breaks = sheet.value(fact::SHORT_BREAKS_STARTED_ON).is_some()
            || sheet.value("legal_status").is_some_and(|it| it == "short_breaks");
        let is_from_files = sheet.complete.episodes.source == Source::Files;
        let extract = sheet.child.complete_ssd_to().zip(sheet.complete.episodes.to);
        Self {
            is_from_files,
            has_complete_extract: extract.is_some_and(|(on, newest)| !is_quiet(on, newest)),
            undated_plan_from: undated::earliest_day(&sheet.timeline),
            plan_seen_on: sheet.timeline.plan().map(|it| it.started_on),
            reviews: !(has_breaks && is_in_returns_only),
            plans: sheet.complete.plans.is_some() || !is_from_files,
            matches: listed.any(|it| it.name == fact::MATCHED_ON),
        }
    }

    /// Whether the child's plan has no date, and began after the council's first day on this server.
    pub(super) fn has_later_undated_plan(self, facts: &Facts) -> bool {
        undated::is_after_first_day(self.undated_plan_from, facts) == Some(true)
    }

    /// Whether the child's plan has no date, and may have existed on the council's first day.
    pub(super) fn has_earlier_undated_plan(self, facts: &Facts) -> bool {
        undated::is_after_first_day(self.undated_plan_from, facts) == Some(false)
    }

    /// Sorts out the findings that count as not checked. `rejected` are the facts with a stored value that cannot be
    /// used; they always count as missing data.
    pub(super) fn unchecked(
        self,
        question: &Question,
        findings: &[Finding],
        rejected: &BTreeSet<FactName>,
        policy: &Policy,
    ) -> Unchecked {
        let (dictionary, law) = (policy.dictionary(), statute::on(question.as_of));
        let is_step = |finding: &Finding| {
            let mut rules = finding.clauses.iter().flat_map(|id| policy.rules_of(id));
            rules.any(|rule| rule.step.is_some())
        };
        // Sources often lack the day of an old plan or review. A step that counts from it was due before the council's first day.
        let tracked_from = question.facts.date(ProcessStep::TRACKED_FROM);
        let is_earlier = |finding: &Finding, name: &str| {
            let is_old = match name {
                fact::OPTION_CHOSEN_ON => self.plan_seen_on <= tracked_from,
                fact::FIRST_STATUTORY_REVIEW_ON | fact::SECOND_STATUTORY_REVIEW_ON => true,
                _ => false,
            };
            is_old
                && is_step(finding)
                && tracked_from.is_some()
                && !ProcessStep::would_be_recorded(&question.facts, finding)
        };
        let is_hidden = |finding: &Finding, name: &str| {
            let name = snake(name);
            if !self.reviews && OF_REVIEWS.contains(&name.as_str()) {
                return true;
            }
            let is_shown = match dictionary.vocabulary().supplier(&name) {
                _ if is_earlier(finding, &name) => false,
                _ if name == fact::OPTION_CHOSEN_ON
                    && self.has_later_undated_plan(&question.facts) =>
                {
                    true
                }
                _ if self.has_complete_extract && ProcessStep::is_progress(&name) => true,
                Some(Supplier::Case | Supplier::CareHistory) => true,
                Some(Supplier::Plans) if self.plans => true,
                Some(Supplier::AdoptionList) if self.matches => true,
                _ if !self.is_from_files
                    && (!is_step(finding) || ProcessStep::is_progress(&name)) =>
                {
                    true
                }
                _ => {
                    ProcessStep::would_be_recorded(&question.facts, finding)
                        && ProcessStep::is_on_record(&question.facts, &name)
                }
            };
            let is_law =
                finding.clauses.iter().any(|id| law.is_some_and(|law| law.clause(id).is_some()));
            !is_shown
                && !is_law
                && dictionary.get(&name).is_some()
                && !rejected.contains(name.as_str())
        };
        let (mut facts, mut named) = (BTreeSet::new(), BTreeSet::new());
        let (mut hidden, mut open, mut clauses) =
            (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        for finding in findings.iter().filter(|it| it.certainty == Certainty::CannotBeKnown) {
            let start =
                missing_start(finding, policy).filter(|it| !is_earlier(finding, &snake(it)));
            let matter = finding.matter.as_ref().unwrap_or(&finding.code);
            let (own, others): (Vec<&String>, Vec<_>) =
                finding.missing.iter().partition(|it| Some(*it) != start && is_hidden(finding, it));
            if own.is_empty() || start.is_some() {
                open.insert(matter);
                named.extend(others);
            } else {
                hidden.insert(matter);
                clauses.extend(finding.clauses.iter().cloned());
            }
            facts.extend(own);
        }
        Unchecked {
            facts: facts.difference(&named).copied().cloned().collect(),
            matters: hidden.difference(&open).copied().cloned().collect(),
            clauses,
            ..Unchecked::default()
        }
    }
}

/// Removes and returns the findings on one-off steps that were due before the council began to record its steps. They
/// are only counted.
pub(super) fn take_earlier_steps(question: &Question, findings: &mut Vec<Finding>) -> Vec<Finding> {
    let (has_day, day) = (
        question.facts.date(ProcessStep::TRACKED_FROM).is_some(),
        camel(ProcessStep::TRACKED_FROM),
    );
    findings.extract_if(.., |it| has_day && it.missing.contains(&day)).collect()
}

/// The missing fact from which a deadline counts, if the rule asks to report it. It is missing data even if no source
/// can supply it, or the child would be on no list.
fn missing_start<'a>(finding: &'a Finding, policy: &Policy) -> Option<&'a String> {
    finding.missing.iter().filter(|_| finding.due_on.is_none()).find(|name| {
        finding.clauses.iter().flat_map(|id| policy.rules_of(id)).any(|rule| {
            rule.if_unknown == IfUnknown::Report
                && matches!(&rule.rule, Mechanism::DueDate(due) if due.from.iter().any(|it| it.fact.is_camel(name)))
        })
    })
}

impl Unchecked {
    pub(super) fn add_earlier_steps(&mut self, findings: &[Finding]) {
        self.has_earlier_step = !findings.is_empty();
        self.clauses.extend(findings.iter().flat_map(|it| it.clauses.iter().cloned()));
    }

    pub(crate) fn has_fact(&self, name: &str) -> bool {
        self.facts.iter().any(|it| it == name)
    }

    pub(crate) fn has_reason(&self, reason: &Reason) -> bool {
        self.has_matter(&reason.matter)
    }

    pub(super) fn has_matter(&self, matter: &Code) -> bool {
        self.matters.contains(matter)
    }
}
