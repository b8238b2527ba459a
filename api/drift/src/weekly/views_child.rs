//! What the weekly list says about one child, for their overview.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Basis, Practice, Reason};

use super::gravity::BY_GRAVITY;
use super::lists::{Entry, ListKind};
use super::views::OverdueReason;
use crate::steps::sight::StepVisibility;

/// The reasons of a child that one step ends. The whole wait for a home is with the slow step that explains it.
#[dto]
pub struct ChildStep {
    /// The gravest of them. Show its `step`.
    pub reason: OverdueReason,
    /// The others.
    #[rule(items(0, 200))]
    pub further_reasons: Vec<OverdueReason>,
    /// False for an accepted delay, and for a clause that cannot be checked because no source shows its facts.
    pub needs_action: bool,
}

/// The earliest due date among the child's steps that ask for a statutory review. A step without a due date asks for
/// it at once.
#[must_use]
pub fn review_asked_by(
    child: &Entry,
    sight: &StepVisibility,
    as_of: NaiveDate,
    policy: &Policy,
) -> Option<NaiveDate> {
    let asks = |it: &&Reason| child.step(it, sight).is_some_and(|it| it.asks_for_review(policy));
    let reasons = child.listed_reasons().map(|(_, it)| it);
    reasons.filter(asks).map(|it| it.due_on.unwrap_or(as_of)).min()
}

impl ChildStep {
    /// The reasons of all lists, the gravest first.
    #[must_use]
    pub fn all(
        child: &Entry,
        sight: &StepVisibility,
        as_of: NaiveDate,
        policy: &Policy,
    ) -> Vec<Self> {
        // As on the weekly page, the warning about a slow step explains the overall wait, and its next step serves
        // both.
        let slow = child.tracked.slow_step();
        let is_explained = |it: &Reason| {
            slow.is_some() && it.matter == Practice::WHOLE_WAIT && it.accepted_until.is_none()
        };
        let listed = child.listed_reasons();
        let listed = listed.sorted_by_key(|(list, it)| {
            // An accepted breach is still unlawful.
            let is_breach =
                it.basis == Basis::Law && matches!(list, ListKind::Overdue | ListKind::Accepted);
            (!is_breach, child.urgency(it, as_of, &BY_GRAVITY), is_explained(it))
        });
        let listed = listed.map(|(list, it)| (it, list != ListKind::Accepted));
        let unchecked = child.now.unknown.iter().filter(|it| child.unchecked.has_reason(it));
        let mut steps: Vec<Self> = Vec::new();
        for (reason, needs_action) in listed.chain(unchecked.map(|it| (it, false))) {
            let joins = slow.filter(|_| is_explained(reason));
            let reason = OverdueReason::of(child, reason, sight, as_of, policy);
            let is_same = |step: &&mut Self| match joins {
                Some(slow) => step
                    .further_reasons
                    .iter()
                    .chain([&step.reason])
                    .any(|one| slow.code == *one.code),
                None => {
                    (step.needs_action, &step.reason.next_step, &step.reason.responsible_role)
                        == (needs_action, &reason.next_step, &reason.responsible_role)
                }
            };
            match steps.iter_mut().find(is_same) {
                Some(step) => step.further_reasons.push(reason),
                None => steps.push(Self { reason, further_reasons: Vec::new(), needs_action }),
            }
        }
        steps
    }
}
