//! Cancelling follow-ups that are no longer needed, because what they belong to was withdrawn or changed.

use chrono::{DateTime, Utc};
use permanence_core::Code;
use permanence_core::life_cycle::FollowUpMove;
use permanence_service::{Caller, ServiceError};
use permanence_store::{CaseScope, Tx};
use serde_json::{Map, Value, json};

use super::completion::add_details;
use super::management::ESCALATED;
use super::overdue::{OVERDUE, REMINDER};
use super::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding};
use super::store::{follow_up_list, follow_up_list_of_booking, follow_up_update_in_txn};
use crate::bookings::record::Booking;

/// Cancels those of the follow-ups that are open, with the reason as a code.
pub(crate) async fn cancel_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    follow_ups: impl IntoIterator<Item = FollowUp>,
    because: &str,
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    for mut one in follow_ups {
        let Some(status) = one.status.after(FollowUpMove::Cancel) else {
            continue;
        };
        one.status = status;
        one.updated_at = now;
        add_details(&mut one, cancelled_because(because));
        let one =
            follow_up_update_in_txn(tx, &caller.council, one).await?.ok_or(ServiceError::Stale)?;
        caller.record(tx, now, &one, None)?;
    }
    Ok(())
}

/// The reason as it is stored with a cancelled follow-up.
pub(crate) fn cancelled_because(reason: &str) -> Map<String, Value> {
    Map::from_iter([("cancelledBecause".to_owned(), json!(reason))])
}

/// Cancels the notices about a booking on a sitting that it leaves.
pub(crate) async fn cancel_notices_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    booking: &Booking,
    because: &str,
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    let all = follow_up_list_of_booking(tx, &caller.council, booking.id).await?;
    let about_place = |one: &FollowUp| {
        one.kind == FollowUpKind::Notice
            && one.decision_id.is_none()
            && one.sitting_id == Some(booking.sitting_id)
    };
    cancel_in_txn(tx, caller, all.into_iter().filter(about_place), because, now).await
}

/// Cancels the notices that a follow-up is due, overdue or escalated.
pub(crate) async fn cancel_overdue_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    late: &FollowUp,
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    let filter = FollowUpFilter {
        case_id: late.case_id,
        booking_id: late.booking_id,
        sitting_id: late.sitting_id,
        decision_id: late.decision_id,
        status: vec![FollowUpStanding::Open],
        code: [OVERDUE, REMINDER, ESCALATED]
            .into_iter()
            .filter_map(|code| Code::new(code).ok())
            .collect(),
        ..FollowUpFilter::default()
    };
    // Each follow-up has one for each of its due dates, so a decision has no more than this.
    let (all, page) = (CaseScope::all(), (None, 500));
    let open =
        follow_up_list(tx, &caller.council, &all, FollowUpKind::Notice, &filter, page).await?;
    let about = json!(late.id);
    let own = open.into_iter().filter(|one| one.details.get("followUpId") == Some(&about));
    cancel_in_txn(tx, caller, own, "follow_up_closed", now).await
}
