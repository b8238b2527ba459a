//! Takes a child off the agenda when their case is closed or their time in care has ended.
//! The booking is deferred, not withdrawn, so that it keeps its papers if the closure was a mistake.
//!
//! This is due work because imports also close cases, and the code that closes a case does not depend on this crate.

use permanence_cases::care_events::history::EPISODE;
use permanence_cases::record::CaseStatus;
use permanence_core::care::EndReason;
use permanence_core::life_cycle::BookingMove;
use permanence_core::scope::{Scope, Scoped};
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{CaseScope, Conn};

use super::own_work;
use super::store::bookings_that_may_end;
use crate::bookings::additions::unchanged_in_txn;
use crate::bookings::item::Item;
use crate::bookings::record::{BookingFilter, CARE_ENDED, CASE_CLOSED};
use crate::sittings::record::SittingStatus;
use crate::sittings::waiting::fill_places_in_txn;
use crate::tasks::engine::leave_sitting_in_txn;

/// Defers each such booking that matches the filter's case and sitting. Returns whether there were any.
pub(super) async fn defer_all(
    context: &CouncilContext,
    filter: &BookingFilter,
) -> Result<bool, ServiceError> {
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| bookings_that_may_end(conn, council, filter).await;
    let ids = context.services.store.read(read).await?;
    let mut any = false;
    for id in ids {
        let item = Item::load(context, &CaseScope::all(), id).await?;
        if let Some(reason) = leaves(context, &item) {
            defer(context, item, reason).await?;
            any = true;
        }
    }
    Ok(any)
}

/// Why an item leaves its sitting. An item of an earlier sitting stays, because its decision may still have to be recorded.
pub(super) fn leaves(context: &CouncilContext, item: &Item) -> Option<&'static str> {
    if !item.booking.is_active() || item.sitting.status != SittingStatus::Scheduled {
        return None;
    }
    let case = &item.child.case;
    if case.status == CaseStatus::Closed {
        return case.closed_on.filter(|on| *on <= item.sitting.held_on).map(|_| CASE_CLOSED);
    }
    has_care_ended(context, item).unwrap_or_default().then_some(CARE_ENDED)
}

/// Whether the child has left care since the booking was last changed. Staff who book a child after that know of it.
/// Coming of age does not count, and neither does leaving care if the request is about the child's whole life.
fn has_care_ended(context: &CouncilContext, item: &Item) -> Option<bool> {
    let (booking, today) = (&item.booking, context.services.today());
    let ended = item.child.events.iter().filter(|it| it.kind == EPISODE && it.ended_on.is_some());
    let recorded_at = ended.map(|it| it.updated_at).max();
    let recorded_at = recorded_at.max(item.child.listed.iter().map(|it| it.recorded_at).max())?;
    let dictionary = context.policy(today).ok()?.dictionary();
    let timeline = item.child.timeline(dictionary, today).ok()?;
    let time = timeline.times_in_care().last()?;
    let (left_on, has_died) = (time.ended_on?, time.end == Some(EndReason::Died));
    let changed_on = local_day(booking.updated_at);
    let is_news = left_on > changed_on
        || recorded_at > booking.updated_at
        || (recorded_at == booking.updated_at && (left_on == changed_on || has_died));
    let scope = dictionary.scope(Scoped::Requests, booking.request_type.as_str());
    let outlasts_care = scope == Some(Scope::Child) || timeline.is_coming_of_age(left_on);
    Some(is_news && left_on < item.sitting.held_on && (has_died || !outlasts_care))
}

/// Defers a booking that [`leaves`] its sitting, and gives its place to the waiting list.
pub(super) async fn defer(
    context: &CouncilContext,
    item: Item,
    reason: &'static str,
) -> Result<(), ServiceError> {
    let seen = item.booking;
    let written = own_work(context).write(async move |unit| {
        let mut booking = unchanged_in_txn(unit, &seen).await?;
        booking.status = booking.after(BookingMove::Defer)?;
        booking.status_reason = Some(reason.to_owned());
        let booking = unit.update(booking, None).await?;
        leave_sitting_in_txn(unit, &booking, reason).await?;
        fill_places_in_txn(unit, booking.sitting_id).await
    });
    match written.await {
        // Another request was faster.
        Err(ServiceError::Stale) => Ok(()),
        other => other,
    }
}
