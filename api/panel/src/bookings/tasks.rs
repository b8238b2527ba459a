//! Moves a booking's dated tasks with it to another sitting, and ends them when it leaves the list.

use permanence_service::{ServiceError, Unit};

use super::record::Booking;
use crate::follow_ups::cancellation::cancel_in_txn;
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState};
use crate::follow_ups::service::{Draft, Origin, create_in_txn};
use crate::follow_ups::store::follow_up_list_of_booking;

/// Replaces the open tasks of a booking with those that the policy asks for at its present place.
pub(super) async fn follow_booking_in_txn(
    unit: &mut Unit<'_>,
    booking: &Booking,
    mut asked: Vec<Draft>,
    because: &str,
) -> Result<(), ServiceError> {
    let mut known = follow_up_list_of_booking(unit.tx, unit.council, booking.id).await?;
    known.retain(is_dated_by_policy);
    let is = |one: &FollowUp, draft: &Draft| {
        (one.kind, &one.code, one.due_on) == (draft.kind, &draft.code, draft.due_on)
            && one.sitting_id == Some(booking.sitting_id)
    };
    let (kept, outdated): (Vec<FollowUp>, Vec<FollowUp>) =
        known.into_iter().partition(|one| asked.iter().any(|draft| is(one, draft)));
    cancel_in_txn(unit, outdated, because).await?;
    // What a user completed or cancelled for this sitting does not come back.
    let counts = |one: &FollowUp| {
        one.status != FollowUpState::Cancelled || one.details().cancelled_by.is_some()
    };
    asked.retain(|it| it.due_on.is_some() && !kept.iter().any(|one| counts(one) && is(one, it)));
    if !asked.is_empty() {
        create_in_txn(unit, Origin::from(booking), asked).await?;
    }
    Ok(())
}

fn is_dated_by_policy(one: &FollowUp) -> bool {
    let details = one.details();
    one.kind != FollowUpKind::Notice
        && one.decision_id.is_none()
        && one.due_on.is_some()
        && !one.clauses.is_empty()
        && details.occasion_on.is_none()
        && details.due_set_by.is_none()
}
