//! Distinguishes missing facts from unchecked ones. The council's own earlier steps are only counted, and so is what files cannot
//! show. A limit of the law always names its child.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::facts::complete::Source;
use permanence_cases::facts::sheet::Sheet;
use permanence_cases::syncs::is_quiet;
use permanence_core::care::Teller;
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

/// What the sources of a child can show, beside episodes and the council's own steps.
#[derive(Clone, Copy)]
pub(super) struct Reach {
    plans: bool,
    matches: bool,
    /// A return must not have the reviews of short breaks (its check 399).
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
    /// The matters in which every doubt comes from such a fact.
    matters: Vec<Code>,
    /// The clauses of the findings that depend on such a fact, or on an earlier step.
    pub(super) clauses: BTreeSet<ClauseId>,
    /// Whether a step was due before the council began to record its steps.
    pub(super) has_earlier_step: bool,
    /// The findings on those steps. The lists of a whole council do not keep them.
    pub(super) earlier: Vec<Finding>,
}

impl Reach {
    pub(super) fn of(sheet: &Sheet<'_>) -> Self {
        let mut listed = sheet.child.listed.iter().flat_map(|list| &list.facts);
        let is_in_returns_only = sheet.child.listed.is_empty()
            && sheet.child.events.iter().all(|it| Teller::of(&it.source) == Teller::Ssda903);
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

    /// Whether the child's plan has no day, and is not one of the council's first day.
    pub(super) fn has_later_undated_plan(self, facts: &Facts) -> bool {
        undated::is_after_first_day(self.undated_plan_from, facts) == Some(true)
    }

    /// Whether it is one of that day.
    pub(super) fn has_earlier_undated_plan(self, facts: &Facts) -> bool {
        undated::is_after_first_day(self.undated_plan_from, facts) == Some(false)
    }

    /// `rejected` are the facts with a stored value that cannot be used: those are missing.
    pub(super) fn unchecked(
        self,
        (question, findings): (&Question, &[Finding]),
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

/// Takes out the findings on the one-off steps that were due before the council's day for steps. They are only counted.
pub(super) fn take_earlier_steps(question: &Question, findings: &mut Vec<Finding>) -> Vec<Finding> {
    let (has_day, day) = (
        question.facts.date(ProcessStep::TRACKED_FROM).is_some(),
        camel(ProcessStep::TRACKED_FROM),
    );
    findings.extract_if(.., |it| has_day && it.missing.contains(&day)).collect()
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
