//! Keeps the due dates of ratifications in step with the calendar.
//! An urgent decision is ratified at the panel's next sitting, so its due date changes when sittings are created, moved or cancelled.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::calendar::Pattern;
use permanence_core::contract::code::RATIFY;
use permanence_service::{ServiceError, Unit};
use permanence_store::CaseScope;

use super::calendar::known_days;
use super::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use super::store::sitting_list;
use crate::decisions::record::Decision;
use crate::decisions::store::decision_get;
use crate::tasks::engine::apply_in_txn;
use crate::tasks::record::{FollowUpKind, FollowUpStanding, Task, TaskFilter, Verdict};
use crate::tasks::store::{TaskPage, task_list};

/// Sittings of one panel that were created, moved, cancelled or reinstated.
pub(crate) struct ChangedSittings<'a> {
    /// The panel's pattern, if the policy still has the panel.
    pub(crate) sits: Option<Pattern>,
    /// The sittings before the change; empty if they are new.
    pub(crate) before: &'a [Sitting],
    pub(crate) after: &'a [Sitting],
}

/// Moves the due dates of the panel's open ratifications to its next sitting. A date that the policy did not take from the
/// calendar stays.
pub(crate) async fn follow_calendar_in_txn(
    unit: &mut Unit<'_>,
    changed: ChangedSittings<'_>,
    why: Option<String>,
) -> Result<(), ServiceError> {
    let Some(panel) = changed.after.first().map(|sitting| &sitting.panel) else { return Ok(()) };
    let filter = TaskFilter {
        code: Code::new(RATIFY).into_iter().collect(),
        status: vec![FollowUpStanding::Open],
        ..TaskFilter::default()
    };
    let (kind, all) = (FollowUpKind::Action, CaseScope::all());
    let open = task_list(unit.tx, unit.council, &all, kind, &filter, TaskPage::ALL).await?;
    for action in open {
        let Some(id) = action.decision_id else { continue };
        let Some(decision) = decision_get(unit.tx, unit.council, id).await? else { continue };
        if decision.details.panel.as_ref().is_some_and(|own| own != panel) {
            continue;
        }
        let others = others_after(unit, panel, changed.after, decision.decided_on).await?;
        let next = |sittings: &[Sitting]| {
            let scheduled = sittings.iter().filter(|it| it.status == SittingStatus::Scheduled);
            let days = scheduled.map(|it| it.held_on).filter(|on| *on > decision.decided_on);
            days.chain(others).min()
        };
        let Some(due_on) = next(changed.after).filter(|on| action.due_on != Some(*on)) else {
            continue;
        };
        let follows = match (action.due_on, next(changed.before)) {
            // No sitting was scheduled before.
            // The due date moves if it came from the panel's usual pattern, or from a cancelled sitting.
            (Some(old), None) => {
                let is_usual = |sits: Pattern| sits != Pattern::AsCalled && sits.matches(old, None);
                let known = known_days(unit, panel, &[old]).await?;
                (due_on < old && changed.sits.is_some_and(is_usual))
                    || known.get(&old).is_some_and(|it| it.status == SittingStatus::Cancelled)
            }
            (old, before) => old == before,
        };
        if follows {
            keep(unit, action, due_on, decision, why.clone()).await?;
        }
    }
    Ok(())
}

/// The date of the panel's next scheduled sitting after a day, apart from those that change.
async fn others_after(
    unit: &mut Unit<'_>,
    panel: &Code,
    changed: &[Sitting],
    day: NaiveDate,
) -> Result<Option<NaiveDate>, ServiceError> {
    let filter = SittingFilter::scheduled_after(day, Some(panel.clone()));
    let limit = i64::try_from(changed.len() + 1).unwrap_or(i64::MAX);
    let page = SittingPage { descending: false, after: None, limit };
    let next = sitting_list(unit.tx, unit.council, &filter, page).await?;
    let is_other = |other: &&Sitting| changed.iter().all(|own| own.id != other.id);
    Ok(next.iter().find(is_other).map(|other| other.held_on))
}

async fn keep(
    unit: &mut Unit<'_>,
    action: Task,
    due_on: NaiveDate,
    mut decision: Decision,
    why: Option<String>,
) -> Result<(), ServiceError> {
    if let Some(ratification) = &mut decision.details.ratification {
        ratification.due_on = Some(due_on);
        unit.update(decision, why.clone()).await?;
    }
    apply_in_txn(unit, [action], Verdict::DueOn(Some(due_on)), why).await
}
