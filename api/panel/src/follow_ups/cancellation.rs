//! Cancelling follow-ups that are no longer needed, because what they belong to was withdrawn or changed.

use permanence_core::Code;
use permanence_core::life_cycle::FollowUpMove;
use permanence_service::{ServiceError, Unit};
use permanence_store::{ALL_ROWS, CaseScope};

use super::record::{ABOUT_TASKS, FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding};
use super::store::{follow_up_list, follow_up_list_of_booking};
use crate::bookings::record::Booking;

/// Cancels those of the follow-ups that are open, with the reason as a code.
pub(crate) async fn cancel_in_txn(
    unit: &mut Unit<'_>,
    follow_ups: impl IntoIterator<Item = FollowUp>,
    because: &str,
) -> Result<(), ServiceError> {
    for mut one in follow_ups {
        let Some(status) = one.status.after(FollowUpMove::Cancel) else {
            continue;
        };
        one.status = status;
        one.set_details(|details| details.cancelled_because = Some(because.to_owned()));
        unit.update(one, None).await?;
    }
    Ok(())
}

/// Cancels the notices about a booking on a sitting that it leaves.
pub(crate) async fn cancel_notices_in_txn(
    unit: &mut Unit<'_>,
    booking: &Booking,
    because: &str,
) -> Result<(), ServiceError> {
    let all = follow_up_list_of_booking(unit.tx, unit.council, booking.id).await?;
    let about_place = |one: &FollowUp| {
        one.kind == FollowUpKind::Notice
            && one.decision_id.is_none()
            && one.sitting_id == Some(booking.sitting_id)
    };
    cancel_in_txn(unit, all.into_iter().filter(about_place), because).await
}

/// Cancels the notices that a follow-up is due, overdue or escalated.
pub(crate) async fn cancel_overdue_in_txn(
    unit: &mut Unit<'_>,
    late: &FollowUp,
) -> Result<(), ServiceError> {
    let filter = FollowUpFilter {
        case_id: late.case_id,
        booking_id: late.booking_id,
        sitting_id: late.sitting_id,
        decision_id: late.decision_id,
        status: vec![FollowUpStanding::Open],
        code: ABOUT_TASKS.into_iter().filter_map(|code| Code::new(code).ok()).collect(),
        ..FollowUpFilter::default()
    };
    let (all, page) = (CaseScope::all(), (None, ALL_ROWS));
    let open =
        follow_up_list(unit.tx, unit.council, &all, FollowUpKind::Notice, &filter, page).await?;
    let own = open.into_iter().filter(|one| one.details().follow_up_id == Some(late.id));
    cancel_in_txn(unit, own, "follow_up_closed").await
}
