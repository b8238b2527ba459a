//! An urgent decision is ratified at the panel's next sitting. If the sittings change, its due date follows.

use chrono::NaiveDate;
use permanence_service::{Caller, ServiceError};
use permanence_store::{CaseScope, Tx};

use super::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use super::store::sitting_list;
use crate::decisions::ratification::{RATIFY, Ratification};
use crate::decisions::record::Decision;
use crate::decisions::store::{decision_get, decision_update_in_txn};
use crate::follow_ups::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding};
use crate::follow_ups::store::{follow_up_list, follow_up_update_in_txn};

/// Maximum number of urgent decisions that await their ratification.
const MAX_DECISIONS: i64 = 500;

/// Moves the due dates of open ratifications that were due at the panel's next sitting, after a sitting was moved,
/// cancelled or reinstated.
pub(crate) async fn follow_calendar_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    (before, after): (&Sitting, &Sitting),
    why: Option<String>,
) -> Result<(), ServiceError> {
    let filter = FollowUpFilter {
        code: permanence_core::Code::new(RATIFY).into_iter().collect(),
        status: vec![FollowUpStanding::Open],
        ..FollowUpFilter::default()
    };
    let (kind, all) = (FollowUpKind::Action, CaseScope::all());
    let open =
        follow_up_list(tx, &caller.council, &all, kind, &filter, (None, MAX_DECISIONS)).await?;
    for mut action in open {
        let Some(id) = action.decision_id else { continue };
        let Some(decision) = decision_get(tx, &caller.council, id).await? else { continue };
        let others = others_after(tx, caller, after, decision.decided_on).await?;
        let next = |sitting: &Sitting| {
            let takes_place = sitting.status == SittingStatus::Scheduled;
            let own = Some(sitting.held_on).filter(|on| takes_place && *on > decision.decided_on);
            own.into_iter().chain(others).min()
        };
        // A date that the policy did not take from the calendar stays.
        let due_on = next(after).filter(|_| action.due_on == next(before));
        if let Some(due_on) = due_on.filter(|due_on| action.due_on != Some(*due_on)) {
            (action.due_on, action.due_key) = (Some(due_on), due_on);
            keep(tx, caller, action, decision, after, why.clone()).await?;
        }
    }
    Ok(())
}

/// The date of the panel's next scheduled sitting after a day, apart from the one that changes.
async fn others_after(
    tx: &mut Tx,
    caller: &Caller,
    changed: &Sitting,
    day: NaiveDate,
) -> Result<Option<NaiveDate>, ServiceError> {
    let filter = SittingFilter {
        from: day.succ_opt(),
        to: None,
        panel: Some(changed.panel.clone()),
        status: vec![SittingStatus::Scheduled],
    };
    let page = SittingPage { descending: false, after: None, limit: 2 };
    let next = sitting_list(tx, &caller.council, &filter, page).await?;
    Ok(next.iter().find(|other| other.id != changed.id).map(|other| other.held_on))
}

async fn keep(
    tx: &mut Tx,
    caller: &Caller,
    action: FollowUp,
    mut decision: Decision,
    changed: &Sitting,
    why: Option<String>,
) -> Result<(), ServiceError> {
    let now = changed.updated_at;
    if let Some(mut ratification) = Ratification::of(&decision) {
        ratification.due_on = action.due_on;
        ratification.note_on(&mut decision);
        decision.updated_at = now;
        let kept = decision_update_in_txn(tx, &caller.council, decision).await?;
        caller.record(tx, now, &kept.ok_or(ServiceError::Stale)?, why.clone())?;
    }
    let action = FollowUp { updated_at: now, ..action };
    let kept = follow_up_update_in_txn(tx, &caller.council, action).await?;
    caller.record(tx, now, &kept.ok_or(ServiceError::Stale)?, why)
}
