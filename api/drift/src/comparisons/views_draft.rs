//! API views of the comparison with a draft.

use permanence_api_macros::dto;
use permanence_core::ClauseId;
use permanence_http::values::number;

use super::changes::{
    ChangedChild, Changes, ClauseChange, ClauseTotals, ComparedChild, ComparedCount,
    NotComparedReason,
};

/// What a draft would change on the weekly list, for the cases in the caller's scope.
#[dto]
pub struct DraftComparison {
    /// Number of open cases that were compared.
    #[schema(example = 560)]
    pub cases: u32,
    /// Children on the list `overdue`.
    pub overdue: ComparedCount,
    /// Children on the list `due_soon`, with a window of four weeks.
    pub due_soon: ComparedCount,
    /// Children on the list `missing_data`.
    pub missing_data: ComparedCount,
    /// Children who are on the list `overdue` only with the draft.
    #[rule(items(0, 500000))]
    pub joining: Vec<ComparedChild>,
    /// Children who are on the list `overdue` only with the active rules.
    #[rule(items(0, 500000))]
    pub leaving: Vec<ComparedChild>,
    /// The draft's clauses about children, and the clauses of the law and of the active rules that put a child on a list.
    #[rule(items(0, 5000))]
    pub clauses: Vec<ClauseComparison>,
    /// The draft's clauses about children that apply to none of these children. A time limit applies once its clock has started.
    #[rule(items(0, 2000))]
    pub silent: Vec<SilentClause>,
    /// Clauses whose effect is not, or not fully, in this comparison.
    #[rule(items(0, 10000))]
    pub not_compared: Vec<ClauseNotCompared>,
    /// Editions of the draft that come after the one that was compared. Select one with `against.edition`.
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub later_editions: Vec<String>,
}

/// What changes under one clause.
#[dto]
pub struct ClauseComparison {
    /// Id of the clause.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-EXCEPTION-01")]
    pub clause: String,
    /// Number of children to whom it applies in the draft; null if it is not a clause of the draft about children.
    #[schema(example = 35)]
    pub applies_to: Option<u32>,
    /// Children who are overdue under it.
    pub overdue: ComparedCount,
    /// Children for whom the records do not show whether it is met.
    pub cannot_be_known: ComparedCount,
    /// The same children by missing fact.
    #[rule(items(0, 10000))]
    pub missing_facts: Vec<ComparedMissingFact>,
    /// Number of children with the change `becomes_overdue`.
    #[schema(example = 7)]
    pub becomes_overdue: u32,
    /// Number of children with the change `no_longer_overdue`.
    #[schema(example = 0)]
    pub no_longer_overdue: u32,
    /// Number of children with the change `date_moves`.
    #[schema(example = 28)]
    pub moved: u32,
    /// The children with a change. All clauses together name at most 20,000; the numbers count all.
    #[rule(items(0, 20000))]
    pub children: Vec<ChangedChild>,
}

/// A fact without which a clause cannot be checked.
#[dto]
pub struct ComparedMissingFact {
    /// Name of the fact; `recordsKnownTo` if the data ends before the time limit.
    #[rule(len(1, 200))]
    #[schema(example = "matchedOn")]
    pub fact: String,
    /// Children for whom it is missing.
    pub children: ComparedCount,
}

/// A clause that applies to no child.
#[dto]
pub struct SilentClause {
    /// Id of the clause.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-ACTION-01")]
    pub clause: String,
    /// False if the active rules have the same clause, and there it applies to no child either.
    #[schema(example = true)]
    pub is_new: bool,
    /// The facts that it reads and that none of the children has, which is often the cause.
    #[rule(items(0, 10000))]
    #[schema(example = json!(["lifeStoryStartedOn"]))]
    pub facts_of_no_child: Vec<String>,
}

/// A clause whose effect is not, or not fully, in the comparison.
#[dto]
pub struct ClauseNotCompared {
    /// Id of the clause.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-QUORUM-01")]
    pub clause: String,
    /// The reason.
    pub reason: NotComparedReason,
}

impl DraftComparison {
    pub(crate) fn new(changes: Changes, later_editions: Vec<String>) -> Self {
        let silent = changes.silent().map(|(clause, facts)| SilentClause {
            clause: clause.to_string(),
            is_new: !changes.silent_before.contains(clause),
            facts_of_no_child: facts.iter().map(|fact| fact.camel()).collect(),
        });
        let silent = silent.collect();
        let not_compared = changes.not_compared.into_iter();
        Self {
            cases: number(changes.cases.len()),
            overdue: changes.overdue,
            due_soon: changes.due_soon,
            missing_data: changes.missing_data,
            joining: changes.joining,
            leaving: changes.leaving,
            clauses: changes
                .clauses
                .into_iter()
                .map(|(id, clause)| ClauseComparison::new(&id, clause))
                .collect(),
            silent,
            not_compared: not_compared
                .map(|(clause, reason)| ClauseNotCompared { clause: clause.to_string(), reason })
                .collect(),
            later_editions,
        }
    }
}

impl ClauseComparison {
    fn new(id: &ClauseId, clause: ClauseTotals) -> Self {
        let count = |change| number(clause.counts.get(&change).copied().unwrap_or_default());
        let missing = clause.missing.into_iter();
        Self {
            clause: id.to_string(),
            applies_to: clause.applies_to.map(number),
            overdue: clause.overdue,
            cannot_be_known: clause.unknown,
            missing_facts: missing
                .map(|(fact, children)| ComparedMissingFact { fact, children })
                .collect(),
            becomes_overdue: count(ClauseChange::BecomesOverdue),
            no_longer_overdue: count(ClauseChange::NoLongerOverdue),
            moved: count(ClauseChange::DateMoves),
            children: clause.children,
        }
    }
}
