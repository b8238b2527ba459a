//! The released functions on bookings. The server does not call them.

use chrono::NaiveDate;
use permanence_service::external::record::ExternalRef;
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::ids::{BookingId, DecisionId, SittingId};

use super::bookings_record::{AgendaItem, Booking, Judged, Listed, all};
use crate::bookings::adjournment::{self, Adjournment};
use crate::bookings::external;
use crate::bookings::lists::{self, DatedBooking};
use crate::bookings::moves::{self, Target};
use crate::bookings::record::BookingFilter;
use crate::bookings::service::{self, NewBooking};
use crate::sittings::places::Place;
use crate::sittings::record::Sitting;

/// Books a case on a sitting.
pub async fn create(
    context: &CouncilContext,
    new: NewBooking,
    once: Idempotent<Judged>,
) -> Result<Creation<Judged>, ServiceError> {
    service::create(context, new, for_live(once)).await.map(created)
}

/// Returns an item with the policy's assessment as of a day.
pub async fn get(
    context: &CouncilContext,
    id: BookingId,
    as_of: Option<NaiveDate>,
) -> Result<Judged, ServiceError> {
    service::get(context, id, as_of).await.map(Judged::from)
}

/// Returns the booking with an id of another system.
pub async fn get_by(context: &CouncilContext, key: &ExternalRef) -> Result<Judged, ServiceError> {
    external::get_by(context, key).await.map(Judged::from)
}

/// Creates the booking with an id of another system, or updates it.
pub async fn put(
    context: &CouncilContext,
    key: &ExternalRef,
    admits: Option<Admits>,
    new: NewBooking,
) -> Result<Judged, ServiceError> {
    external::put(context, key, admits, new).await.map(Judged::from)
}

/// Moves an item to another sitting or slot.
pub async fn move_to(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    to: Place,
    reason: String,
) -> Result<Judged, ServiceError> {
    moves::move_to(context, id, admits, to, reason).await.map(Judged::from)
}

/// Withdraws a booking.
pub async fn withdraw(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    reason: String,
) -> Result<Judged, ServiceError> {
    moves::withdraw(context, id, admits, reason).await.map(Judged::from)
}

/// Defers an item, and returns the sitting to which it should move.
pub async fn defer(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    reason: String,
) -> Result<(Judged, Option<Target>), ServiceError> {
    let (judged, target) = moves::defer(context, id, admits, reason).await?;
    Ok((judged.into(), target))
}

/// Adjourns an item.
pub async fn adjourn(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    reason: String,
    heard: Option<String>,
) -> Result<Judged, ServiceError> {
    adjournment::adjourn(context, id, admits, reason, heard).await.map(Judged::from)
}

/// Lists bookings, oldest first. Also returns the cursor of the next page, if there is one.
pub async fn list(
    context: &CouncilContext,
    filter: BookingFilter,
    after: Option<BookingId>,
    limit: u16,
) -> Result<(Vec<Listed>, Option<BookingId>), ServiceError> {
    let (found, next) = lists::list_dated(context, filter, after, limit).await?;
    let listed =
        |it: DatedBooking| Listed { booking: it.booking.into(), decision_id: it.decision_id };
    Ok((found.into_iter().map(listed).collect(), next))
}

/// Returns the agenda of a sitting in the order of time.
pub async fn agenda(
    context: &CouncilContext,
    id: SittingId,
) -> Result<(Sitting, Vec<AgendaItem>), ServiceError> {
    let (sitting, items) = lists::agenda(context, id).await?;
    Ok((sitting, all(items)))
}

/// The adjournments of a booking, oldest first.
#[must_use]
pub fn adjournments(booking: &Booking) -> Vec<Adjournment> {
    booking.read_details().map(|details| details.adjournments).unwrap_or_default()
}

#[must_use]
pub fn recommendation_of(booking: &Booking) -> Option<DecisionId> {
    booking.read_details().ok()?.recommendation_id.flatten()
}

#[must_use]
pub fn is_waiting(booking: &Booking) -> bool {
    booking.is_waiting()
}

pub(super) fn for_live(once: Idempotent<Judged>) -> Idempotent<service::Judged> {
    once.for_form(|live: &service::Judged| live.clone().into())
}

pub(super) fn created(live: Creation<service::Judged>) -> Creation<Judged> {
    match live {
        Creation::New(judged) => Creation::New(judged.into()),
        Creation::Again(answer) => Creation::Again(answer),
    }
}
