//! Takes closed cases off the agenda. This is due work, because imports close cases too, and know nothing of panels.
//!
//! The booking is deferred, so that it keeps its papers if the closure is undone.

use permanence_cases::record::CaseStatus;
use permanence_core::life_cycle::BookingMove;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::BookingId;
use permanence_store::{CaseScope, Conn};

use super::own_work;
use super::store::bookings_of_closed_cases;
use crate::bookings::additions::unchanged_in_txn;
use crate::bookings::item::Item;
use crate::bookings::record::{BookingFilter, CASE_CLOSED};
use crate::follow_ups::cancellation::cancel_notices_in_txn;
use crate::sittings::record::SittingStatus;
use crate::sittings::waiting::fill_places_in_txn;

/// Defers the bookings of closed cases, for the case and the sitting of a filter. Returns whether there were any.
pub(super) async fn defer_all(
    context: &CouncilContext,
    filter: &BookingFilter,
) -> Result<bool, ServiceError> {
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| bookings_of_closed_cases(conn, council, filter).await;
    let ids = context.services.store.read(read).await?;
    for id in &ids {
        defer(context, *id).await?;
    }
    Ok(!ids.is_empty())
}

/// Whether the case was closed before the panel sat. An item of an earlier sitting stays, because its decision may still have
/// to be recorded.
pub(super) fn leaves(item: &Item) -> bool {
    let case = &item.child.case;
    item.booking.is_active()
        && case.status == CaseStatus::Closed
        && item.sitting.status == SittingStatus::Scheduled
        && case.closed_on.is_some_and(|closed_on| closed_on <= item.sitting.held_on)
}

/// Defers a booking that [`leaves`] its sitting, and gives its place to the waiting list.
pub(super) async fn defer(context: &CouncilContext, id: BookingId) -> Result<(), ServiceError> {
    let item = Item::load(context, &CaseScope::all(), id).await?;
    if !leaves(&item) {
        return Ok(());
    }
    let seen = item.booking;
    let written = own_work(context).write(async move |unit| {
        let mut booking = unchanged_in_txn(unit, &seen).await?;
        booking.status = booking.after(BookingMove::Defer)?;
        booking.status_reason = Some(CASE_CLOSED.to_owned());
        let booking = unit.update(booking, None).await?;
        cancel_notices_in_txn(unit, &booking, CASE_CLOSED).await?;
        fill_places_in_txn(unit, booking.sitting_id).await
    });
    match written.await {
        // Another request was faster.
        Err(ServiceError::Stale) => Ok(()),
        other => other,
    }
}
