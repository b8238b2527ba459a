//! Gives a booking its place, a session and a time slot, on a sitting. `core` chooses the place.
//! This file loads what that needs, and makes sure under a lock that no other request took the place first.

use std::borrow::Cow;

use chrono::NaiveDate;
use permanence_cases::closure::{closed, refuse_closed};
use permanence_cases::facts::child::{Child, child_load};
use permanence_cases::record::Case;
use permanence_core::panel::places::{
    SITTING_FULL, SLOT_TAKEN, check_free, check_place, slot_taken,
};
use permanence_core::panel::{Hours, places};
use permanence_core::rejection::Rejection;
use permanence_service::records::RecordIds;
use permanence_service::{CouncilContext, Fault, ServiceError, Unit};
use permanence_store::ids::{BookingId, CaseId, ItemId};
use permanence_store::{Conn, StoreError, Tx};

use super::record::Sitting;
use super::store::{
    sitting_get, sitting_get_for_case, sitting_lock_in_txn, sitting_lock_with_case_in_txn,
};
use crate::bookings::record::Booking;
use crate::bookings::store::{booking_get, booking_list_for_place, booking_list_of_sitting};
use crate::due_work::{DueWorkFor, Extent, catch_up};

/// How often the choice of a place is repeated because other callers were faster.
const MAX_TRIES: usize = 50;

pub type SittingPlace = places::SittingPlace<RecordIds>;

/// Loads the child, if the case is within the caller's scope, and the sitting with the bookings on which the place depends. Their
/// due work is done first.
pub(crate) async fn load_for_place(
    context: &CouncilContext,
    case_id: CaseId,
    place: &SittingPlace,
) -> Result<(Child, Sitting, Vec<Booking>), ServiceError> {
    let (council, scope) = (&context.caller.council, &context.caller.scope);
    let child = async |conn: &mut Conn| child_load(conn, council, scope, case_id).await;
    let sitting = async |conn: &mut Conn| {
        sitting_get_for_case(conn, council, place.sitting_id, case_id).await
    };
    let store = &context.services.store;
    let (mut found, sitting) =
        store.read(async |conn: &mut Conn| conn.both(child, sitting).await).await?;
    let mut others = Vec::new();
    if let Some((sitting, has_rival)) = &sitting {
        let all_places = place.with.is_some() || has_capacity(sitting);
        if all_places || *has_rival {
            catch_up(context, DueWorkFor::Sitting(sitting.id), Extent::Status).await?;

            let read = async |conn: &mut Conn| {
                booking_list_for_place(conn, council, sitting.id, case_id, all_places).await
            };
            others = store.read(read).await?;
        }
    }
    // The due work may have changed the child's own booking, from which facts follow.
    if others.iter().any(|other| other.case_id == case_id) {
        found = store.read(child).await?;
    }
    let (child, sitting) = (found, sitting.map(|(sitting, _)| sitting));
    let mut faults = Vec::new();
    if child.is_none() {
        let message = "The case does not exist or is outside your scope.";
        faults.push(Fault::new("/caseId", "not_found", message));
    }
    if sitting.is_none() {
        faults.push(Fault::new("/sittingId", "not_found", "The sitting does not exist."));
    }
    match (child, sitting) {
        (Some(child), Some(mut sitting)) => {
            sitting.takes_bookings(context.services.today())?;
            refuse_closed(&child.case)?;
            sitting.know_parts_of_day(context.policy(sitting.held_on)?);
            Ok((child, sitting, others))
        }
        _ => Err(ServiceError::Invalid(faults)),
    }
}

/// Whether the number of items on a sitting or one of its sessions is limited.
fn has_capacity(sitting: &Sitting) -> bool {
    sitting.capacity.is_some() || sitting.sessions.iter().any(|session| session.capacity.is_some())
}

/// Sets the session and the slot of a booking. If it joins a sibling among `others`, both get the same item id.
pub(crate) fn place(
    context: &CouncilContext,
    booking: &mut Booking,
    to: &SittingPlace,
    case: &Case,
    sitting: &Sitting,
    others: &mut [Booking],
) -> Result<(), ServiceError> {
    places::place(booking, to, case.service.as_deref(), sitting, others, ItemId::generate())
        .map_err(|rejection| citing_hours(context, sitting, to, rejection))
}

/// Converts the rejection of a slot into an error.
/// It cites the panel's clauses if the slot is outside hours that the policy sets.
fn citing_hours(
    context: &CouncilContext,
    sitting: &Sitting,
    place: &SittingPlace,
    rejection: Rejection,
) -> ServiceError {
    let policy = context.policy(sitting.held_on).ok();
    let panel = policy.and_then(|policy| policy.panel(Some(sitting.panel.as_str())));
    let is_early = place.slot_starts_at.is_some_and(|start| Some(start) < sitting.starts_at);
    let closes_at = Hours::of(sitting, sitting.session(place.session.as_ref())).closes_at;
    let panel = panel.filter(|panel| match is_early {
        true => panel.ends_by.is_some() && sitting.starts_at == panel.starts_from,
        false => panel.ends_by.is_some() && closes_at == panel.ends_by,
    });
    let mut error = ServiceError::from(rejection);
    if let (ServiceError::Invalid(faults), Some(panel)) = (&mut error, panel) {
        for fault in faults.iter_mut().filter(|fault| fault.code == "outside_the_sitting") {
            fault.clauses.clone_from(&panel.clauses);
        }
    }
    error
}

/// Marks the booking of a sibling as part of the same item, if it still has the place that the new booking shares.
pub(crate) async fn join_in_txn(
    unit: &mut Unit<'_>,
    booking: &Booking,
    with: Option<BookingId>,
) -> Result<(), ServiceError> {
    let Some(with) = with else { return Ok(()) };
    sitting_lock_in_txn(unit.tx, unit.council, booking.sitting_id).await?;
    let found = booking_get(unit.tx, unit.council, with).await?;
    let shares = |other: &Booking| {
        other.is_listed()
            && (other.sitting_id, &other.session) == (booking.sitting_id, &booking.session)
            && other.slot_starts_at == booking.slot_starts_at
            && (other.item_id.is_none() || other.is_heard_with(booking))
    };
    let Some(mut sibling) = found.filter(shares) else {
        return Err(ServiceError::Stale);
    };
    if sibling.item_id.is_none() {
        sibling.item_id = booking.item_id;
        unit.update(sibling, None).await?;
    }
    Ok(())
}

/// Chooses a place again if another caller changed the free places in the meantime.
pub(crate) async fn retry_lost_place<T>(
    place: &SittingPlace,
    attempt: impl AsyncFn() -> Result<T, ServiceError>,
) -> Result<T, ServiceError> {
    let is_lost = |fault: &Fault| {
        (place.slot_starts_at.is_none() && fault.code == SLOT_TAKEN)
            || (place.or_wait && fault.code == SITTING_FULL)
    };
    for _ in 1..MAX_TRIES {
        match attempt().await {
            Err(ServiceError::ConflictAt(fault)) if is_lost(&fault) => {}
            outcome => return outcome,
        }
    }
    attempt().await
}

/// Reports a violation of the unique index on slots as "slot taken".
pub(crate) fn as_slot_taken(error: ServiceError) -> ServiceError {
    match error {
        ServiceError::AlreadyExists(_) => slot_taken().into(),
        other => other,
    }
}

/// Checks that the place of a booking is still free when it returns to the list of its sitting.
pub(crate) async fn check_return_in_txn(
    unit: &mut Unit<'_>,
    booking: &Booking,
) -> Result<(), ServiceError> {
    let found = sitting_get(unit.tx, unit.council, booking.sitting_id).await?;
    let sitting = found.ok_or(ServiceError::NotFound)?;
    let others = booking_list_of_sitting(unit.tx, unit.council, booking.sitting_id).await?;
    Ok(check_free(booking, &sitting, &others)?)
}

/// Locks the sitting, runs the statement that gives a booking its place, and checks that the place was still free. If it was not,
/// the transaction must not be committed.
pub(crate) async fn take_place_in_txn<T>(
    unit: &mut Unit<'_>,
    booking: &Booking,
    seen: &Sitting,
    today: NaiveDate,
    write: impl AsyncFnOnce(&mut Tx) -> Result<T, StoreError>,
) -> Result<T, ServiceError> {
    let (council, id, case_id) = (unit.council, booking.sitting_id, booking.case_id);
    let lock = async |tx: &mut Tx| sitting_lock_with_case_in_txn(tx, council, id, case_id).await;
    let list = async |tx: &mut Tx| {
        booking_list_for_place(tx, council, id, case_id, has_capacity(seen)).await
    };
    let write = async |tx: &mut Tx| Ok(write(tx).await);
    let (locked, (mut others, written)) =
        unit.tx.in_order(lock, async |tx| tx.in_order(list, write).await).await?;
    let (version, is_open) = locked.ok_or(ServiceError::NotFound)?;
    let written = written.map_err(|fault| as_slot_taken(fault.into()))?;
    let mut sitting = Cow::Borrowed(seen);
    if version != seen.version {
        let mut now =
            sitting_get(unit.tx, council, seen.id).await?.ok_or(ServiceError::NotFound)?;
        now.share_parts_of_day(&seen.sessions);
        others = booking_list_for_place(unit.tx, council, id, case_id, has_capacity(&now)).await?;
        others.retain(|other| other.id != booking.id);
        sitting = Cow::Owned(now);
    }
    sitting.takes_bookings(today)?;
    if sitting.held_on != seen.held_on {
        return Err(ServiceError::Conflict(
            "The sitting was moved to another date in the meantime. Read it again.".into(),
        ));
    }
    if !is_open {
        return Err(closed());
    }
    check_place(booking, &sitting, &others)?;
    Ok(written)
}
