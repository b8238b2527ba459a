//! The clauses that staff set aside, by accepting a delay or dropping a task. A rule that is often set aside may be wrong.

use std::cmp::Reverse;

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::weekly::Practice;
use permanence_core::{ClauseId, Code, statute};
use permanence_http::values::number;
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};

use super::set_aside::ByClause;
use crate::weekly::caseload::group::SetAsideCounts;
use crate::weekly::words::Basis;

/// How often staff have set a clause aside.
#[dto]
pub struct SetAsideClause {
    /// Id of the clause.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-EXCEPTION-01")]
    pub clause: String,
    /// What the clause says; null if no edition of the policy has it any more.
    #[rule(len(0, 4000))]
    #[schema(example = "A child has a permanence plan by the second review.")]
    pub says: Option<String>,
    /// Whether it is a duty in law, and not the council's own rule.
    pub is_law: bool,
    /// Whether it is a duty in law, a rule of the policy, or a warning of a long wait.
    pub basis: Basis,
    /// Number of delays under it that are accepted on this day, or that were accepted in the period.
    #[schema(example = 7)]
    pub accepted: u32,
    /// Number of its tasks that a person has dropped, in the period if there is one, and that no one has reopened.
    #[schema(example = 3)]
    pub dropped: u32,
    /// Number of delays under it that are not accepted on this day, for comparison.
    #[schema(example = 2)]
    pub overdue: u32,
    /// Which tasks were dropped, because a clause can have several.
    #[rule(items(0, 200))]
    pub tasks: Vec<DroppedTaskCount>,
}

/// How often one task of a clause was dropped.
#[dto]
pub struct DroppedTaskCount {
    /// Code of the task.
    #[rule(len(1, 80))]
    #[schema(example = "visit_child")]
    pub code: String,
    /// Its label.
    #[rule(len(1, 500))]
    #[schema(example = "Visit the child")]
    pub label: String,
    /// Number of times.
    #[schema(example = 3)]
    pub dropped: u32,
}

impl SetAsideClause {
    pub(super) fn all(
        all: ByClause,
        context: &CouncilContext,
        as_of: NaiveDate,
    ) -> Result<Vec<Self>, ServiceError> {
        // A task can be older than the present edition.
        let editions = context.council.policy().editions().iter().rev();
        let policy = context.policy(as_of)?;
        let practice = Practice::of(policy);
        let books = practice.iter().map(Practice::policy).chain([policy]).chain(editions);
        let task = |(code, count): (&Code, &usize)| DroppedTaskCount {
            code: code.to_string(),
            label: label(policy, code.as_str()),
            dropped: number(*count),
        };
        let view = |(clause, counts): (ClauseId, SetAsideCounts)| {
            let of_law = statute::on(as_of).and_then(|it| it.clause(&clause));
            let found = of_law.or_else(|| books.clone().find_map(|it| it.clause(&clause)));
            Self {
                clause: clause.to_string(),
                says: found.map(|it| it.says.clone()),
                is_law: of_law.is_some(),
                basis: match of_law {
                    Some(_) => Basis::Law,
                    None if Practice::has(&clause) => Basis::Practice,
                    None => Basis::Policy,
                },
                accepted: number(counts.accepted),
                dropped: number(counts.dropped.values().sum::<usize>()),
                overdue: number(counts.overdue),
                tasks: counts.dropped.iter().map(task).collect(),
            }
        };
        Ok(all.into_iter().map(view).collect())
    }

    /// Every count in this view, for rounding.
    pub(super) fn counts_mut(&mut self) -> impl Iterator<Item = &mut u32> {
        let of_tasks = self.tasks.iter_mut().map(|it| &mut it.dropped);
        [&mut self.accepted, &mut self.dropped, &mut self.overdue].into_iter().chain(of_tasks)
    }

    /// Sorts the clauses, the most often set aside first. Call it after rounding, or the order would reveal the exact
    /// numbers.
    pub(super) fn sort(all: &mut [Self]) {
        all.sort_by_key(|it| Reverse(it.accepted + it.dropped));
    }
}
