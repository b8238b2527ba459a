//! An urgent decision is ratified at the panel's next sitting. If the sittings change, its due date follows.

use chrono::NaiveDate;
use permanence_service::{ServiceError, Unit};
use permanence_store::CaseScope;

use super::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use super::store::sitting_list;
use crate::decisions::ratification::{RATIFY, Ratification};
use crate::decisions::record::Decision;
use crate::decisions::store::decision_get;
use crate::follow_ups::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding};
use crate::follow_ups::store::follow_up_list;

/// Maximum number of urgent decisions that await their ratification.
const MAX_DECISIONS: i64 = 500;

/// Moves the due dates of open ratifications that were due at the panel's next sitting, after a sitting was moved,
/// cancelled or reinstated.
pub(crate) async fn follow_calendar_in_txn(
    unit: &mut Unit<'_>,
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
        follow_up_list(unit.tx, unit.council, &all, kind, &filter, (None, MAX_DECISIONS)).await?;
    for mut action in open {
        let Some(id) = action.decision_id else { continue };
        let Some(decision) = decision_get(unit.tx, unit.council, id).await? else { continue };
        let others = others_after(unit, after, decision.decided_on).await?;
        let next = |sitting: &Sitting| {
            let takes_place = sitting.status == SittingStatus::Scheduled;
            let own = Some(sitting.held_on).filter(|on| takes_place && *on > decision.decided_on);
            own.into_iter().chain(others).min()
        };
        // A date that the policy did not take from the calendar stays.
        let due_on = next(after).filter(|_| action.due_on == next(before));
        if let Some(due_on) = due_on.filter(|due_on| action.due_on != Some(*due_on)) {
            (action.due_on, action.due_key) = (Some(due_on), due_on);
            keep(unit, action, decision, why.clone()).await?;
        }
    }
    Ok(())
}

/// The date of the panel's next scheduled sitting after a day, apart from the one that changes.
async fn others_after(
    unit: &mut Unit<'_>,
    changed: &Sitting,
    day: NaiveDate,
) -> Result<Option<NaiveDate>, ServiceError> {
    let filter = SittingFilter::scheduled_after(day, Some(changed.panel.clone()));
    let page = SittingPage { descending: false, after: None, limit: 2 };
    let next = sitting_list(unit.tx, unit.council, &filter, page).await?;
    Ok(next.iter().find(|other| other.id != changed.id).map(|other| other.held_on))
}

async fn keep(
    unit: &mut Unit<'_>,
    action: FollowUp,
    mut decision: Decision,
    why: Option<String>,
) -> Result<(), ServiceError> {
    if let Some(mut ratification) = Ratification::of(&decision) {
        ratification.due_on = action.due_on;
        ratification.note_on(&mut decision);
        unit.update(decision, why.clone()).await?;
    }
    unit.update(action, why).await.map(drop)
}
