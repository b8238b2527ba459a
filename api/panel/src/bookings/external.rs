//! Bookings by their ids in other systems.

use std::sync::Arc;

use permanence_service::external::record::{ABSENT, ExternalRef, ReferredKind, with_ref};
use permanence_service::external::service::{find, put_repeatedly};
use permanence_service::rights::Right;
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::ids::BookingId;

use super::moves::move_to;
use super::record::Booking;
use super::service::{Judged, NewBooking, create, get, load_as_stored};
use crate::sittings::places::Place;

/// Reads a booking by its id in another system.
///
/// # Errors
/// [`ServiceError::NotFound`] if there is none, or its case is outside the caller's scope.
pub async fn get_by(context: &CouncilContext, key: &ExternalRef) -> Result<Judged, ServiceError> {
    get(context, known(context, key).await?.ok_or(ServiceError::NotFound)?, None).await
}

/// Books a case with this id in another system. If a booking has it, moves that to the place in the request.
///
/// # Errors
/// As for [`create`] and [`move_to`]; [`ServiceError::ConflictAt`] if the booking is about another case or request, or the
/// caller may not move it; [`ServiceError::Stale`] if the request names a version of a booking that does not exist.
pub async fn put(
    context: &CouncilContext,
    key: &ExternalRef,
    admits: Option<Admits>,
    new: NewBooking,
) -> Result<Judged, ServiceError> {
    put_repeatedly(async || put_once(context, key, admits.clone(), new.clone()).await).await
}

async fn put_once(
    context: &CouncilContext,
    key: &ExternalRef,
    admits: Option<Admits>,
    mut new: NewBooking,
) -> Result<Judged, ServiceError> {
    let Some(booking) = visible(context, key).await? else {
        if admits.is_some_and(|admits| !admits(ABSENT)) {
            return Err(ServiceError::Stale);
        }
        new.external_refs = with_ref(new.external_refs, key.clone());
        return match create(context, new, Idempotent::unkeyed()).await? {
            Creation::New(judged) => Ok(judged),
            Creation::Again(_) => Err(ServiceError::StillRunning),
        };
    };
    let id = booking.id;
    for (pointer, is_same) in [
        ("/caseId", booking.case_id == new.case_id),
        ("/requestType", booking.request_type == new.request_type),
    ] {
        if !is_same {
            let message =
                "The booking with this id has another value. Use a new id for a new booking.";
            return Err(ServiceError::conflict_at(pointer, "already_used", message));
        }
    }
    if admits.as_ref().is_some_and(|admits| !admits(booking.version)) {
        return Err(ServiceError::Stale);
    }
    if is_there(&booking, &new.place) {
        return get(context, id, None).await;
    }
    if !context.caller.rights.has(Right::PanelManage) {
        let message =
            "The booking is at another place. Moving it needs the permission panel.manage.";
        return Err(ServiceError::conflict_at("/sittingId", "not_movable", message));
    }
    let reason = format!("Changed in {}.", key.system);
    move_to(context, id, admits.unwrap_or_else(|| Arc::new(|_| true)), new.place, reason).await
}

/// A hidden booking counts as unknown, so that both get the same response.
async fn visible(
    context: &CouncilContext,
    key: &ExternalRef,
) -> Result<Option<Booking>, ServiceError> {
    let Some(id) = known(context, key).await? else { return Ok(None) };
    match load_as_stored(context, id).await {
        Err(ServiceError::NotFound) => Ok(None),
        loaded => Ok(Some(loaded?.booking)),
    }
}

async fn known(
    context: &CouncilContext,
    key: &ExternalRef,
) -> Result<Option<BookingId>, ServiceError> {
    let id = find(&context.services, &context.caller, ReferredKind::Booking, key).await?;
    Ok(id.map(|id| BookingId::from(*id.as_uuid())))
}

/// Whether a booking is at a place; what the place leaves open does not matter.
fn is_there(booking: &Booking, place: &Place) -> bool {
    booking.sitting_id == place.sitting_id
        && (place.session.is_none() || place.session == booking.session)
        && (place.slot_starts_at.is_none() || place.slot_starts_at == booking.slot_starts_at)
        && (place.slot_ends_at.is_none() || place.slot_ends_at == booking.slot_ends_at)
}
