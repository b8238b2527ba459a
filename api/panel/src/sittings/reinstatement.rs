//! Cancelling a sitting defers its bookings; reinstating it puts them back.

use std::slice::from_ref;

use permanence_cases::record::CaseStatus;
use permanence_cases::store::case_get;
use permanence_core::life_cycle::BookingMove;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit, current};
use permanence_store::CaseScope;
use permanence_store::ids::SittingId;

use super::calendar::{WithoutStart, clash, clash_in_txn};
use super::ratifications::{ChangedSittings, follow_calendar_in_txn};
use super::record::{Sitting, SittingStatus};
use super::service::get;
use super::store::sitting_lock_in_txn;
use super::waiting::fill_places_in_txn;
use crate::bookings::record::{Booking, BookingFilter, BookingStatus};
use crate::bookings::store::{booking_list, booking_list_of_sitting};
use crate::tasks::engine::leave_sitting_in_txn;

/// Reason for the status of bookings that were deferred with their sitting.
const CANCELLED: &str = "sitting_cancelled";

/// Reinstates a cancelled sitting. Its bookings return to their slots, except those that were moved, withdrawn or booked
/// again in the meantime, and those of closed cases.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the sitting is not cancelled, or
/// the panel now has another sitting at that time.
pub async fn reinstate(
    context: &CouncilContext,
    id: SittingId,
    admits: Admits,
    reason: String,
) -> Result<Sitting, ServiceError> {
    let before = current(Some(get(context, id).await?), &admits)?;
    reinstatable(&before)?;
    let sits = context.policy(before.held_on)?.panel(Some(before.panel.as_str())).map(|it| it.sits);
    let why = Some(reason);
    let after = Sitting {
        status: SittingStatus::Scheduled,
        off_pattern_reason: why.clone(),
        ..before.clone()
    };
    let work = context.work();
    work.write(async move |unit| {
        refuse_clash(clash_in_txn(unit, &before, WithoutStart::Overlaps).await?)?;
        sitting_lock_in_txn(unit.tx, unit.council, id).await?;
        let after = unit.update(after, why.clone()).await?;
        let changed = ChangedSittings { sits, before: from_ref(&before), after: from_ref(&after) };
        follow_calendar_in_txn(unit, changed, why.clone()).await?;
        for booking in booking_list_of_sitting(unit.tx, unit.council, id).await? {
            if let Some(booking) = put_back(unit, booking).await? {
                unit.update(booking, why.clone()).await?;
            }
        }
        fill_places_in_txn(unit, id).await?;
        Ok(after)
    })
    .await
}

/// Defers the bookings of a cancelled sitting, each with its own audit event.
pub(crate) async fn defer_in_txn(
    unit: &mut Unit<'_>,
    cancelled: &Sitting,
    why: Option<String>,
) -> Result<(), ServiceError> {
    let bookings = booking_list_of_sitting(unit.tx, unit.council, cancelled.id).await?;
    for mut booking in bookings.into_iter().filter(|it| it.is_active()) {
        booking.status = booking.after(BookingMove::Defer)?;
        booking.status_reason = Some(CANCELLED.into());
        let kept = unit.update(booking, why.clone()).await?;
        leave_sitting_in_txn(unit, &kept, CANCELLED).await?;
    }
    Ok(())
}

/// The booking as it was before its sitting was cancelled; `None` if it no longer belongs there.
async fn put_back(
    unit: &mut Unit<'_>,
    mut booking: Booking,
) -> Result<Option<Booking>, ServiceError> {
    let deferred = booking.status == BookingStatus::Deferred;
    if !deferred || booking.status_reason.as_deref() != Some(CANCELLED) {
        return Ok(None);
    }
    let (council, all) = (unit.council, CaseScope::all());
    let case = case_get(unit.tx, council, &all, booking.case_id).await?;
    let again = BookingFilter {
        case_id: Some(booking.case_id),
        status: vec![BookingStatus::Listed, BookingStatus::RemovedFromList],
        request_type: vec![booking.request_type.clone()],
        ..BookingFilter::default()
    };
    let mut again =
        booking_list(unit.tx, council, &all, &again, None, permanence_store::ALL_ROWS).await?;
    // Only a booking that was made after the cancellation replaces this one.
    again.retain(|it| it.id > booking.id && it.created_at >= booking.updated_at);
    if case.is_none_or(|case| case.status == CaseStatus::Closed) || !again.is_empty() {
        return Ok(None);
    }
    // If papers are missing, the due work takes it off the list again.
    booking.status = booking.after(BookingMove::Relocate)?;
    booking.status_reason = None;
    Ok(Some(booking))
}

pub(super) fn reinstatable(sitting: &Sitting) -> Result<(), ServiceError> {
    if sitting.status != SittingStatus::Cancelled {
        return Err(ServiceError::Conflict("The sitting is not cancelled.".into()));
    }
    Ok(())
}

fn refuse_clash(other: Option<SittingId>) -> Result<(), ServiceError> {
    if other.is_some() {
        return Err(ServiceError::Conflict(
            "The panel has another sitting at this time. Move or cancel that one first.".into(),
        ));
    }
    Ok(())
}

/// Checks that a sitting is cancelled, and that its time is still free.
pub(super) async fn can_return(
    context: &CouncilContext,
    sitting: &Sitting,
) -> Result<(), ServiceError> {
    reinstatable(sitting)?;
    refuse_clash(
        context
            .read(async |conn, council| clash(conn, council, sitting, WithoutStart::Overlaps).await)
            .await?,
    )
}
