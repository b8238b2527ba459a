//! Reads, creates and moves a booking by the id that it has in another system, such as the council's case system.

use std::sync::Arc;

use permanence_service::external::record::{ExternalRef, ReferredKind, with_ref};
use permanence_service::external::service::{find, update_or_create};
use permanence_service::rights::Right;
use permanence_service::{Admits, CouncilContext, ServiceError};

use super::carers;
use super::moves::move_to;
use super::record::Booking;
use super::service::{AssessedItem, BookingOptions, NewBooking, create, get, load_as_stored};
use crate::sittings::places::SittingPlace;

/// Reads a booking by its id in another system.
///
/// # Errors
/// [`ServiceError::NotFound`] if there is none, or its case is outside the caller's scope.
pub async fn get_by(
    context: &CouncilContext,
    key: &ExternalRef,
) -> Result<AssessedItem, ServiceError> {
    let id = find(&context.services, &context.caller, ReferredKind::Booking, key).await?;
    get(context, id.ok_or(ServiceError::NotFound)?, None).await
}

/// Books a case under an id from another system. If a booking already has that id, it is moved to the requested place instead.
///
/// # Errors
/// As for [`create`] and [`move_to`]; [`ServiceError::ConflictAt`] if the booking is about another case or request, or the
/// caller may not move it; [`ServiceError::Stale`] if the request names a version of a booking that does not exist.
pub(super) async fn put(
    context: &CouncilContext,
    key: &ExternalRef,
    admits: Option<Admits>,
    new: NewBooking,
    options: &BookingOptions,
) -> Result<AssessedItem, ServiceError> {
    let existing = async || visible(context, key).await;
    let update = async |booking, admits| update(context, key, booking, admits, &new, options).await;
    let create = async |once| {
        let external_refs = with_ref(new.external_refs.clone(), key.clone());
        create(
            context,
            NewBooking { external_refs, ..new.clone() },
            options,
            async |_| Ok(()),
            once,
        )
        .await
    };
    update_or_create(admits, existing, update, create).await
}

async fn update(
    context: &CouncilContext,
    key: &ExternalRef,
    booking: Booking,
    admits: Admits,
    new: &NewBooking,
    options: &BookingOptions,
) -> Result<AssessedItem, ServiceError> {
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
    if !admits(booking.version) {
        return Err(ServiceError::Stale);
    }
    // The carers of a booking that the panel has heard are corrected with its decision.
    let (mut booking, mut admits) = (booking, admits);
    if let Some(sent) = new.carers.as_deref().filter(|_| carers::takes_carers(&booking).is_ok()) {
        booking = carers::set(context, booking.id, admits, sent).await?.item.booking;
        let version = booking.version;
        admits = Arc::new(move |it| it == version);
    }
    if is_there(&booking, &new.place) {
        return get(context, booking.id, None).await;
    }
    if !context.caller.rights.has(Right::PanelManage) {
        let message =
            "The booking is at another place. Moving it needs the permission panel.manage.";
        return Err(ServiceError::conflict_at("/sittingId", "not_movable", message));
    }
    let reason = format!("Changed in {}.", key.system);
    move_to(context, booking.id, admits, new.place.clone(), options.if_unusual, reason).await
}

/// Finds the booking with this id in another system.
/// A hidden booking is reported as unknown, so that the response does not reveal it.
async fn visible(
    context: &CouncilContext,
    key: &ExternalRef,
) -> Result<Option<Booking>, ServiceError> {
    let id = find(&context.services, &context.caller, ReferredKind::Booking, key).await?;
    let Some(id) = id else { return Ok(None) };
    match load_as_stored(context, id).await {
        Err(ServiceError::NotFound) => Ok(None),
        loaded => Ok(Some(loaded?.booking)),
    }
}

/// Whether a booking is already at the requested place. A session or time that the request leaves out matches any.
fn is_there(booking: &Booking, place: &SittingPlace) -> bool {
    booking.sitting_id == place.sitting_id
        && (place.session.is_none() || place.session == booking.session)
        && (place.slot_starts_at.is_none() || place.slot_starts_at == booking.slot_starts_at)
        && (place.slot_ends_at.is_none() || place.slot_ends_at == booking.slot_ends_at)
}
