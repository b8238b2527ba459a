//! Takes closed cases off the agenda. This is due work, because imports close cases too, and know nothing of panels.

use permanence_cases::record::CaseStatus;
use permanence_core::life_cycle::BookingMove;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::BookingId;
use permanence_store::{CaseScope, Conn};

use super::own_work;
use super::store::bookings_of_closed_cases;
use crate::bookings::additions::unchanged_in_txn;
use crate::bookings::item::Item;
use crate::bookings::record::BookingFilter;
use crate::follow_ups::cancellation::cancel_notices_in_txn;
use crate::sittings::record::SittingStatus;
use crate::sittings::waiting::fill_places_in_txn;

/// The reason for the status of these bookings, and for the cancellation of tasks.
pub(super) const CASE_CLOSED: &str = "case_closed";

/// Withdraws the bookings of closed cases, for the case and the sitting of a filter.
pub(super) async fn settle(
    context: &CouncilContext,
    filter: &BookingFilter,
) -> Result<(), ServiceError> {
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| bookings_of_closed_cases(conn, council, filter).await;
    for id in context.services.store.read(read).await? {
        withdraw(context, id).await?;
    }
    Ok(())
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

/// Withdraws a booking that [`leaves`] its sitting, and gives its place to the waiting list.
pub(super) async fn withdraw(context: &CouncilContext, id: BookingId) -> Result<(), ServiceError> {
    let item = Item::load(context, &CaseScope::all(), id).await?;
    if !leaves(&item) {
        return Ok(());
    }
    let seen = item.booking;
    let written = own_work(context).write(async move |unit| {
        let mut booking = unchanged_in_txn(unit, &seen).await?;
        booking.status = booking.after(BookingMove::Withdraw)?;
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
