//! Setting the times of several items at once, so that they can change places.

use chrono::NaiveTime;
use permanence_core::panel::Hours;
use permanence_core::panel::places::{SLOT_TAKEN, overlaps};
use permanence_core::tasks::of_booking::follow_place;
use permanence_service::{Admits, CouncilContext, ServiceError, current};
use permanence_store::ids::{BookingId, SittingId};

use super::continuation::CarriedRecords;
use super::item::Item;
use super::moves::MOVED;
use super::record::Booking;
use super::service::{admit, load, unknown_booking_at};
use super::store::booking_list_of_sitting;
use super::warnings::of_slot;
use crate::sittings::record::Sitting;
use crate::sittings::service::get;
use crate::sittings::store::sitting_lock_in_txn;
use crate::tasks::creation::asked_for;
use crate::tasks::engine::of_booking_in_txn;
use crate::tasks::record::Plan;
use crate::tasks::service::{Draft, Origin};
use crate::unusual::{IfUnusual, Unusual};

/// The new time of one booking.
pub(crate) struct Slot {
    pub(crate) booking_id: BookingId,
    pub(crate) starts_at: NaiveTime,
    pub(crate) ends_at: Option<NaiveTime>,
}

/// Gives each item its slot, or changes nothing. Siblings who are heard together move together.
pub(crate) async fn set(
    context: &CouncilContext,
    id: SittingId,
    admits: &Admits,
    slots: Vec<Slot>,
    if_unusual: IfUnusual,
) -> Result<Vec<Unusual>, ServiceError> {
    let mut sitting = current(Some(get(context, id).await?), admits)?;
    sitting.takes_bookings(context.services.today())?;
    sitting.know_parts_of_day(context.policy(sitting.held_on)?);
    let mut items: Vec<Item> = Vec::new();
    for (index, slot) in slots.iter().enumerate() {
        let pointer = format!("/entries/{index}/bookingId");
        let item = load(context, slot.booking_id).await;
        let item = item.map_err(|error| unknown_booking_at(&pointer, error))?;
        if item.sitting.id != id || !item.booking.holds_place() {
            let message = "This booking is not on the agenda of the sitting.";
            return Err(ServiceError::invalid(pointer, "not_found", message));
        }
        if items
            .iter()
            .any(|it| it.booking.id == item.booking.id || it.booking.is_heard_with(&item.booking))
        {
            let message =
                "This item is listed twice. Siblings who are heard together have one slot.";
            return Err(ServiceError::invalid(pointer, "given_twice", message));
        }
        items.push(item);
    }
    let read = context.read(async |conn, council| booking_list_of_sitting(conn, council, id).await);
    let before = read.await?;
    let mut after = before.clone();
    for (index, (slot, item)) in slots.iter().zip(&items).enumerate() {
        place(&sitting, slot, &item.booking, &mut after)
            .map_err(|it| it.below(&format!("/entries/{index}")))?;
    }
    let mut warnings = Vec::new();
    let mut asked: Vec<(BookingId, Vec<Draft>)> = Vec::new();
    for (index, item) in items.into_iter().enumerate() {
        let is_moved = |it: &&Booking| it.id == item.booking.id && !before.contains(it);
        let Some(moved) = after.iter().find(is_moved) else { continue };
        if after.iter().any(|other| overlaps(moved, other)) {
            let message = "This time overlaps another item in the same session.";
            let pointer = format!("/entries/{index}/slotStartTime");
            return Err(ServiceError::conflict_at(pointer, SLOT_TAKEN, message));
        }
        for mut warning in of_slot(context, moved, &sitting, &after).await? {
            warning.pointer.insert_str(0, &format!("/entries/{index}"));
            warnings.push(warning);
        }
        let others = after.iter().filter(|it| it.id != moved.id).cloned().collect();
        let carried = CarriedRecords { papers: item.papers, advice: item.advice };
        let judged =
            admit(context, moved.clone(), item.child, sitting.clone(), others, carried, None).await;
        let judged = judged.map_err(|it| it.below(&format!("/entries/{index}")))?;
        asked.push((moved.id, asked_for(judged.item.edition(context)?, &judged.judgement.booking)));
    }
    Unusual::check(&warnings, if_unusual)?;
    let work = context.work();
    work.write(async move |unit| {
        sitting_lock_in_txn(unit.tx, unit.council, id).await?;
        if booking_list_of_sitting(unit.tx, unit.council, id).await? != before {
            return Err(ServiceError::Stale);
        }
        let mut moved: Vec<Booking> =
            after.iter().filter(|it| !before.contains(it)).cloned().collect();
        // A unique index forbids two items with the same start, even within the transaction.
        // So a slot that another item takes is cleared first.
        for booking in &mut moved {
            let old = before.iter().find(|it| it.id == booking.id).and_then(|it| it.slot_starts_at);
            if old.is_some()
                && after.iter().any(|it| it.slot_starts_at == old && it.id != booking.id)
            {
                let mut cleared = booking.clone();
                (cleared.slot_starts_at, cleared.slot_ends_at) = (None, None);
                booking.version = unit.update(cleared, None).await?.version;
            }
        }
        for booking in moved {
            unit.update(booking, None).await?;
        }
        for (booking, drafts) in
            after.iter().filter_map(|it| Some((it, &asked.iter().find(|own| own.0 == it.id)?.1)))
        {
            let wanted = drafts.iter().map(|it| it.clone().wanted(Origin::from(booking))).collect();
            let follow = |plan: &mut Plan| follow_place(plan, wanted, MOVED);
            of_booking_in_txn(unit, booking.id, follow).await?;
        }
        Ok(())
    })
    .await?;
    Ok(warnings)
}

/// Gives the slot to a booking and its siblings. If the slot has no end, the item keeps its length.
fn place(
    sitting: &Sitting,
    slot: &Slot,
    own: &Booking,
    all: &mut [Booking],
) -> Result<(), ServiceError> {
    let hours = Hours::of(sitting, sitting.session(own.session.as_ref()));
    let length = own.slot_starts_at.zip(own.slot_ends_at).map(|(start, end)| end - start);
    let ends_at = slot.ends_at.or_else(|| Some(slot.starts_at + length.or(hours.slot)?));
    if (own.slot_starts_at, own.slot_ends_at) == (Some(slot.starts_at), ends_at) {
        return Ok(());
    }
    if ends_at.is_some_and(|end| end <= slot.starts_at) {
        let message = "The slot must end after it starts.";
        return Err(ServiceError::invalid("/slotEndTime", "out_of_order", message));
    }
    hours.check(slot.starts_at, ends_at, slot.ends_at.is_some())?;
    for booking in
        all.iter_mut().filter(|it| it.id == own.id || (it.holds_place() && it.is_heard_with(own)))
    {
        if !booking.is_listed() {
            let message = "This item is already decided, so its time stays.";
            return Err(ServiceError::invalid("/slotStartTime", "not_movable", message));
        }
        (booking.slot_starts_at, booking.slot_ends_at) = (Some(slot.starts_at), ends_at);
    }
    Ok(())
}
