//! Adds up, child by child, how a draft rulebook would change the weekly list: in total, and for each clause.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::record::Case;
use permanence_core::evaluation::Severity;
use permanence_core::evaluator::ApplyingClauses;
use permanence_core::mechanism::Context;
use permanence_core::rulebook::{Policy, ProcessStep, Rule};
use permanence_core::weekly::Assessment;
use permanence_core::{Certainty, ClauseId, Effect, FactName, FactValue, Finding, Question};
use permanence_store::ids::CaseId;
use uuid::Uuid;

/// Maximum number of children that all clauses together name; the others are only counted.
const MAX_NAMED: usize = 20_000;

/// What changes for a child under one clause.
#[dto(code)]
pub enum ClauseChange {
    /// The child is overdue under this clause only with the draft.
    BecomesOverdue,
    /// The child is overdue under this clause only with the active rules.
    NoLongerOverdue,
    /// A date that is still to be met is another one.
    DateMoves,
}

/// Why the effect of a clause is not, or not fully, in the comparison.
#[dto(code)]
pub enum NotComparedReason {
    /// One of its rules is code, and is the same in the draft. It gives its active answers on both sides.
    Coded,
    /// One of its rules is code, and is new or has changed. A new rule gives no answer, and a changed one its active answers.
    ChangedCode,
    /// The draft adds, changes or removes a rule or a panel that is not about a child's time limits, such as a quorum.
    OtherSubject,
}

/// A number of children with the active rules and with the draft.
#[dto]
#[derive(Default)]
pub struct ComparedCount {
    /// With the active rules.
    #[schema(example = 41)]
    pub active: u32,
    /// With the draft.
    #[schema(example = 48)]
    pub draft: u32,
}

#[derive(Debug, Default)]
pub struct Changes {
    /// All cases that were compared.
    pub cases: Vec<CaseId>,
    pub overdue: ComparedCount,
    pub due_soon: ComparedCount,
    pub missing_data: ComparedCount,
    /// The children who are overdue only with the draft.
    pub joining: Vec<ComparedChild>,
    /// The children who are overdue only with the active rules.
    pub leaving: Vec<ComparedChild>,
    pub clauses: BTreeMap<ClauseId, ClauseTotals>,
    pub not_compared: BTreeSet<(ClauseId, NotComparedReason)>,
    /// The clauses of the draft that should apply to some child, with the facts that they read.
    expected: BTreeMap<ClauseId, BTreeSet<FactName>>,
    /// The facts in `expected` that no child compared so far has had.
    unseen: BTreeSet<FactName>,
    /// The clauses with the same rules on both sides that have applied to no child under the active rules.
    pub silent_before: BTreeSet<ClauseId>,
    named: usize,
}

/// A child who joins or leaves the list.
#[dto]
pub struct ComparedChild {
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's own reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// The clauses under which the child is overdue: those of the draft for a child who joins, otherwise the active ones.
    #[rule(items(0, 5000))]
    #[schema(example = json!(["ANY-EXCEPTION-01"]))]
    pub clauses: Vec<String>,
}

#[derive(Debug, Default)]
pub struct ClauseTotals {
    /// Number of children to whom it applies; `None` if it is not a clause of the draft about children.
    pub applies_to: Option<usize>,
    pub overdue: ComparedCount,
    pub unknown: ComparedCount,
    /// The children of `unknown`, by missing fact.
    pub missing: BTreeMap<String, ComparedCount>,
    pub counts: BTreeMap<ClauseChange, usize>,
    pub children: Vec<ChangedChild>,
}

/// A child for whom a clause changes.
#[dto]
pub struct ChangedChild {
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's own reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// What changes.
    pub change: ClauseChange,
    /// The last day in time with the active rules; null if they give none.
    pub active_due_on: Option<NaiveDate>,
    /// The last day in time with the draft; null if it gives none.
    pub draft_due_on: Option<NaiveDate>,
}

/// A child under one of the two rulebooks.
pub(super) struct ChildResult {
    pub lists: Assessment,
    /// Whether the child is on the list of missing data. Facts that count as not checked do not put a child there.
    pub has_missing_data: bool,
    pub findings: Vec<Finding>,
    pub applying: ApplyingClauses,
}

impl ComparedCount {
    fn add(&mut self, active: bool, draft: bool) {
        self.active += u32::from(active);
        self.draft += u32::from(draft);
    }
}

impl Changes {
    pub(super) fn new(active: &Policy, draft: &Policy) -> Self {
        let mut changes = Self { not_compared: not_compared(active, draft), ..Self::default() };
        for rule in draft.rules_about_children() {
            let mut facts = BTreeSet::new();
            rule.facts(&mut facts);
            facts.retain(|fact| fact != ProcessStep::TRACKED_FROM);
            for id in &rule.clauses {
                changes.clauses.entry(id.clone()).or_default().applies_to = Some(0);
                if draft.clause(id).is_some_and(|clause| clause.only_answers.is_none()) {
                    changes.expected.entry(id.clone()).or_default().extend(facts.iter().cloned());
                }
            }
            changes.unseen.extend(facts);
        }
        let is_same = |id: &&ClauseId| active.rules_of(id).eq(draft.rules_of(id));
        changes.silent_before = changes.expected.keys().filter(is_same).cloned().collect();
        changes
    }

    /// The clauses of the draft that apply to no child, each with those of its facts that no child has.
    pub fn silent(&self) -> impl Iterator<Item = (&ClauseId, Vec<&FactName>)> {
        let silent = self.expected.iter().filter(|(id, _)| {
            !self.cases.is_empty()
                && self.clauses.get(*id).is_some_and(|clause| clause.applies_to == Some(0))
        });
        silent.map(|(id, facts)| (id, facts.intersection(&self.unseen).collect()))
    }

    pub(super) fn note_facts(&mut self, draft: &Policy, question: &Question) {
        let context = Context::new(draft, question.as_of, &question.facts);
        self.unseen.retain(|fact| matches!(context.value(fact), None | Some(FactValue::None)));
    }

    pub(super) fn add(&mut self, case: &Case, active: &ChildResult, draft: &ChildResult) {
        self.cases.push(case.id);
        self.silent_before.retain(|id| !active.applying.contains_key(id));
        let (before, after) = (&active.lists, &draft.lists);
        self.overdue.add(!before.overdue.is_empty(), !after.overdue.is_empty());
        self.due_soon.add(!before.due_soon.is_empty(), !after.due_soon.is_empty());
        self.missing_data.add(active.has_missing_data, draft.has_missing_data);
        let (was_late, is_late) = (active.overdue(), draft.overdue());
        let listed = |clauses: &BTreeSet<&ClauseId>| ComparedChild {
            case_id: case.id.into(),
            reference: case.reference.clone(),
            clauses: clauses.iter().map(ToString::to_string).collect(),
        };
        match (before.overdue.is_empty(), after.overdue.is_empty()) {
            (true, false) => self.joining.push(listed(&is_late)),
            (false, true) => self.leaving.push(listed(&was_late)),
            _ => {}
        }
        let (was_unknown, is_unknown) = (active.unknown(), draft.unknown());
        let mut ids: BTreeSet<&ClauseId> = was_late.union(&is_late).copied().collect();
        ids.extend(was_unknown.keys().chain(is_unknown.keys()).copied());
        ids.extend(draft.applying.keys());
        for id in ids {
            let clause = self.clauses.entry(id.clone()).or_default();
            if let Some(count) = &mut clause.applies_to {
                *count += usize::from(draft.applying.contains_key(id));
            }
            clause.overdue.add(was_late.contains(id), is_late.contains(id));
            clause.add_unknown(was_unknown.get(id), is_unknown.get(id));
            let none = BTreeSet::new();
            let [old, new] = [active, draft].map(|it| it.applying.get(id).unwrap_or(&none));
            let (from, to) = (old.difference(new).next(), new.difference(old).next());
            let change = match (was_late.contains(id), is_late.contains(id)) {
                (false, true) => ClauseChange::BecomesOverdue,
                (true, false) => ClauseChange::NoLongerOverdue,
                _ if from.is_some() && to.is_some() => ClauseChange::DateMoves,
                _ => continue,
            };
            *clause.counts.entry(change).or_default() += 1;
            if self.named < MAX_NAMED {
                self.named += 1;
                clause.children.push(ChangedChild {
                    case_id: case.id.into(),
                    reference: case.reference.clone(),
                    change,
                    active_due_on: from.or(old.first()).copied(),
                    draft_due_on: to.or(new.first()).copied(),
                });
            }
        }
    }
}

impl ClauseTotals {
    fn add_unknown(&mut self, active: Option<&BTreeSet<&str>>, draft: Option<&BTreeSet<&str>>) {
        self.unknown.add(active.is_some(), draft.is_some());
        let facts: BTreeSet<&str> = active.into_iter().chain(draft).flatten().copied().collect();
        for fact in facts {
            let [before, after] = [active, draft].map(|it| it.is_some_and(|it| it.contains(fact)));
            self.missing.entry(fact.to_owned()).or_default().add(before, after);
        }
    }
}

impl ChildResult {
    fn overdue(&self) -> BTreeSet<&ClauseId> {
        self.lists.overdue.iter().flat_map(|reason| &reason.clauses).collect()
    }

    /// The clauses that the records cannot settle, with the missing facts.
    fn unknown(&self) -> BTreeMap<&ClauseId, BTreeSet<&str>> {
        let mut unknown: BTreeMap<&ClauseId, BTreeSet<&str>> = BTreeMap::new();
        for finding in &self.findings {
            if finding.certainty == Certainty::CannotBeKnown
                && finding.severity != Severity::Information
                && finding.effect != Effect::Reason
            {
                for id in &finding.clauses {
                    let missing = finding.missing.iter().map(String::as_str);
                    unknown.entry(id).or_default().extend(missing);
                }
            }
        }
        unknown
    }
}

fn not_compared(active: &Policy, draft: &Policy) -> BTreeSet<(ClauseId, NotComparedReason)> {
    let mut found = BTreeSet::new();
    let mut mark = |clauses: &[ClauseId], reason: NotComparedReason| {
        found.extend(clauses.iter().map(|id| (id.clone(), reason)));
    };
    let (old, new) = (active.rules_about_children(), draft.rules_about_children());
    for rule in new.iter().filter(|rule| rule.rule.coded().is_some()) {
        let has_same_values = |id: &ClauseId| {
            active.clause(id).map(|it| &it.values) == draft.clause(id).map(|it| &it.values)
        };
        match old.contains(rule) && rule.clauses.iter().all(has_same_values) {
            true => mark(&rule.clauses, NotComparedReason::Coded),
            false => mark(&rule.clauses, NotComparedReason::ChangedCode),
        }
    }
    for (one, compared, other) in [(active, &old, draft), (draft, &new, active)] {
        let (one, other) = (&one.rulebook, &other.rulebook);
        let differs = |rule: &&Rule| !compared.contains(rule) && !other.rules.contains(rule);
        for rule in one.rules.iter().filter(differs) {
            mark(&rule.clauses, NotComparedReason::OtherSubject);
        }
        for panel in one.panels.iter().filter(|panel| !other.panels.contains(panel)) {
            mark(&panel.clauses, NotComparedReason::OtherSubject);
        }
    }
    found
}
