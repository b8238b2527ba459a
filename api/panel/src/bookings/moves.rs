//! Withdrawing, deferring and moving a booking before it is heard.

use std::collections::BTreeSet;
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::contract::{Output, fact};
use permanence_core::facts::FactValue;
use permanence_core::life_cycle::BookingMove;
use permanence_core::panel;
use permanence_core::rulebook::Policy;
use permanence_core::tasks::of_booking::{follow_place, leave_sitting};
use permanence_core::{Answer, Capability};
use permanence_service::access::claims::refuse_only_named;
use permanence_service::records::RecordIds;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit};
use permanence_store::Tx;
use permanence_store::ids::{BookingId, SittingId};
use permanence_store::keyed::Update as _;

use super::additions::unchanged_in_txn;
use super::continuation::CarriedRecords;
use super::item::Item;
use super::record::{Booking, BookingStatus, is_deferred_by_closure};
use super::service::{AssessedItem, admit, judged, load};
use super::{terms, warnings};
use crate::sittings::free::{SittingSearch, rooms_after};
use crate::sittings::places::{
    SittingPlace, as_slot_taken, check_return_in_txn, join_in_txn, load_for_place, place,
    retry_lost_place, take_place_in_txn,
};
use crate::sittings::record::Sitting;
use crate::sittings::store::sitting_lock_in_txn;
use crate::sittings::waiting::fill_places_in_txn;
use crate::tasks::creation::asked_for;
use crate::tasks::engine::of_booking_in_txn;
use crate::tasks::record::Plan;
use crate::tasks::service::{Draft, Origin};
use crate::unusual::{IfUnusual, Unusual};

/// Why the tasks of a booking at its earlier place are cancelled.
pub(super) const MOVED: &str = "booking_moved";

/// The sitting to which a deferred booking should move.
pub type Target = panel::Target<RecordIds>;

/// Withdraws a booking.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the booking is decided, deferred
/// or withdrawn.
pub async fn withdraw(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    reason: String,
) -> Result<AssessedItem, ServiceError> {
    let item = load(context, id).await?;
    refuse_only_named(&context.caller, &item.child.case, context.services.today())?;
    // Closing a case defers its booking.
    // A client that closes the case and then withdraws the booking does not know of that change, so the previous version is accepted too.
    let is_by_closure = is_deferred_by_closure(&item.booking);
    let admits: Admits =
        Arc::new(move |version| admits(version) || (is_by_closure && admits(version - 1)));
    change(context, item, admits, reason, move |booking| {
        booking.status = super::offers::withdrawn(booking)?;
        Ok(())
    })
    .await
}

/// Defers a booking. It stays off every agenda until it is moved to a sitting; also returns the sitting to which it
/// should move.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the booking is decided, deferred
/// or withdrawn.
pub async fn defer(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    reason: String,
) -> Result<(AssessedItem, Option<Target>), ServiceError> {
    let item = load(context, id).await?;
    let target = target(context, &item).await?;
    let noted = target.clone();
    let deferred = change(context, item, admits, reason, move |booking| {
        booking.status = booking.after(BookingMove::Defer)?;
        booking.details.target = noted;
        Ok(())
    });
    Ok((deferred.await?, target))
}

/// The sitting to which a deferred item should move: the one given by the policy, otherwise the panel's next sitting with
/// room for it.
pub(crate) async fn target(
    context: &CouncilContext,
    item: &Item,
) -> Result<Option<Target>, ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    let rooms = later_sittings(context, item).await?;
    let mut without = item.facts(policy, today)?;
    without.set(fact::PANEL_DATES, days(rooms.iter())).set(fact::FULL_SITTINGS, full_days(&rooms));
    let mut with = without.clone();
    with.day(fact::DEFERRED_ON, Some(item.sitting.held_on));
    let facts = vec![without.into_facts(), with.into_facts()];
    let answers = context.ask_each(Capability::Booking, today, facts).await?;
    let by_policy = target_by_policy(policy, &answers).filter(|day| *day > item.sitting.held_on);
    let fits = |sitting: &Sitting| by_policy.is_none_or(|day| sitting.held_on == day);
    let free = rooms.iter().find(|(sitting, free)| *free && fits(sitting));
    Ok(match free {
        Some((sitting, _)) => Some(Target { on: sitting.held_on, sitting_id: Some(sitting.id) }),
        None => by_policy.map(|on| Target { on, sitting_id: None }),
    })
}

/// The later sittings of an item's panel, each with whether it has room for the item.
pub(crate) async fn later_sittings(
    context: &CouncilContext,
    item: &Item,
) -> Result<Vec<(Sitting, bool)>, ServiceError> {
    let today = context.services.today();
    let wanted = SittingSearch {
        request_type: item.booking.request_type.clone(),
        service: item.child.case.service.clone(),
        panel: Some(item.sitting.panel.clone()),
        from: today,
    };
    rooms_after(context, wanted, item.sitting.held_on.max(today)).await
}

/// The value of the fact `full_sittings`.
pub(crate) fn full_days(rooms: &[(Sitting, bool)]) -> Option<FactValue> {
    days(rooms.iter().filter(|(_, has_room)| !has_room))
}

fn days<'a>(rooms: impl Iterator<Item = &'a (Sitting, bool)>) -> Option<FactValue> {
    let days: Vec<FactValue> = rooms.map(|(sitting, _)| FactValue::Date(sitting.held_on)).collect();
    (!days.is_empty()).then_some(FactValue::List(days))
}

/// The target date that the policy gives because of the deferral. Dates that it also gives without the deferral do not
/// count.
fn target_by_policy(policy: &Policy, answers: &[Answer]) -> Option<NaiveDate> {
    let [without, with] = answers else { return None };
    let [before, now] = [without, with].map(|it| Output::TargetSitting.by_clause(policy, it));
    now.iter().filter(|one| !before.contains(one)).find_map(|(_, day)| day.as_str()?.parse().ok())
}

/// Moves an item to another sitting, or to another slot of the same sitting.
///
/// # Errors
/// As for [`create`](super::service::create); also [`ServiceError::Stale`], and [`ServiceError::Conflict`] if the
/// booking is decided or withdrawn.
pub async fn move_to(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    to: SittingPlace,
    if_unusual: IfUnusual,
    reason: String,
) -> Result<AssessedItem, ServiceError> {
    let attempt =
        async || try_move(context, id, &admits, to.clone(), if_unusual, reason.clone()).await;
    retry_lost_place(&to, attempt).await
}

async fn try_move(
    context: &CouncilContext,
    id: BookingId,
    admits: &Admits,
    mut to: SittingPlace,
    if_unusual: IfUnusual,
    reason: String,
) -> Result<AssessedItem, ServiceError> {
    let item = load(context, id).await?;
    if !admits(item.booking.version) {
        return Err(ServiceError::Stale);
    }
    let status = item.booking.after(BookingMove::Relocate)?;
    let siblings = item.sibling_ids(context).await?;
    let is_anywhere =
        to.session.is_none() && to.slot_starts_at.is_none() && to.slot_ends_at.is_none();
    if is_anywhere && to.with.is_none() && to.sitting_id != item.sitting.id {
        to.with = listed_on(context, to.sitting_id, &siblings).await?;
    }
    let (child, sitting, mut others) = load_for_place(context, item.booking.case_id, &to).await?;
    let with = to.with;
    others.retain(|other| other.id != id);
    let before = item.booking.clone();
    let mut moved = item.booking.clone();
    moved.moved_from =
        Some(moved.sitting_id).filter(|from| *from != sitting.id).or(moved.moved_from);
    moved.sitting_id = sitting.id;
    moved.status = status;
    // The chair keeps a case on the list of one sitting; another slot of that sitting changes nothing.
    moved.maintained_by_chair &= before.sitting_id == sitting.id;
    moved.details.target = None;
    place(context, &mut moved, &to, &child.case, &sitting, &mut others)?;
    let today = context.services.today();
    let policy = terms::edition(context, &moved, &sitting)?;
    let mut kept = None;
    if before.sitting_id != sitting.id {
        kept = terms::keep_deadline(policy, &mut moved, &item.sitting, &sitting, today);
    }
    if !siblings.is_empty() {
        moved.details.formerly_with = siblings;
    }
    let carried = CarriedRecords { papers: item.papers, advice: item.advice };
    let admitted = admit(context, moved, child, sitting, others, carried, None).await?;
    let asked = asked_for(policy, &admitted.judgement.booking);
    let (is_new_sitting, has_time) =
        (before.sitting_id != to.sitting_id, to.slot_starts_at.is_some());
    let warnings =
        Box::pin(warnings::of_place(context, &admitted.item, is_new_sitting, has_time, with))
            .await?;
    Unusual::check(&warnings, if_unusual)?;
    let Item { booking: mut goal, sitting: seen, .. } = admitted.item;
    goal.status_reason = Some(reason.clone());
    let work = context.work();
    work.write(async move |unit| {
        // The sittings are locked in the order of their ids, or two moves in opposite directions would deadlock.
        for sitting in BTreeSet::from([before.sitting_id, goal.sitting_id]) {
            sitting_lock_in_txn(unit.tx, unit.council, sitting).await?;
        }
        join_in_txn(unit, &goal, with).await?;
        let (council, now) = (unit.council, unit.now);
        let update = async |tx: &mut Tx| goal.clone().update(tx, council, now).await;
        let changed = take_place_in_txn(unit, &goal, &seen, today, update).await?;
        let changed = changed.ok_or(ServiceError::Stale)?;
        unit.audit(&changed, Some(reason))?;
        let follow = |plan: &mut Plan| {
            let wanted = |draft: Draft| draft.wanted(Origin::from(&changed));
            if before.sitting_id != changed.sitting_id {
                leave_sitting(plan, &before, MOVED);
            }
            plan.add(kept.map(wanted));
            follow_place(plan, asked.into_iter().map(wanted).collect(), MOVED);
        };
        of_booking_in_txn(unit, changed.id, follow).await?;
        if before.status == BookingStatus::Listed {
            fill_places_in_txn(unit, before.sitting_id).await?;
        }
        Ok(())
    })
    .await?;
    let mut moved = judged(context, load(context, id).await?, None).await?;
    moved.judgement.warnings = warnings;
    Ok(moved)
}

/// The first of these bookings that is on the list of a sitting, and that the caller sees.
async fn listed_on(
    context: &CouncilContext,
    sitting: SittingId,
    ids: &[BookingId],
) -> Result<Option<BookingId>, ServiceError> {
    for id in ids {
        match load(context, *id).await {
            Ok(it) if it.sitting.id == sitting && it.booking.is_listed() => return Ok(Some(*id)),
            Ok(_) | Err(ServiceError::NotFound) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(None)
}

/// Changes a booking, records the audit event, and assesses the updated item.
pub(crate) async fn change(
    context: &CouncilContext,
    item: Item,
    admits: Admits,
    why: String,
    change: impl FnOnce(&mut Booking) -> Result<(), ServiceError> + Clone + Send + 'static,
) -> Result<AssessedItem, ServiceError> {
    if !admits(item.booking.version) {
        return Err(ServiceError::Stale);
    }
    let seen = item.booking.clone();
    let work = context.work();
    let write = work.write(async move |unit| change_in_txn(unit, &seen, why, change).await);
    judged(context, Item { booking: write.await?, ..item }, None).await
}

/// Changes a booking unless it has changed since it was read. Its tasks and the sitting's waiting list are updated to match.
pub(super) async fn change_in_txn(
    unit: &mut Unit<'_>,
    seen: &Booking,
    why: String,
    change: impl FnOnce(&mut Booking) -> Result<(), ServiceError>,
) -> Result<Booking, ServiceError> {
    let mut booking = unchanged_in_txn(unit, seen).await?;
    let was = booking.status;
    change(&mut booking)?;
    if booking.status == BookingStatus::Listed && was != BookingStatus::Listed {
        check_return_in_txn(unit, &booking).await?;
    }
    booking.status_reason = Some(why.clone());
    let changed = unit.update(booking, Some(why)).await.map_err(as_slot_taken)?;
    if !changed.is_active() {
        let because = format!("booking_{}", changed.status.as_str());
        let end = |plan: &mut Plan| {
            leave_sitting(plan, &changed, &because);
            follow_place(plan, Vec::new(), &because);
        };
        of_booking_in_txn(unit, changed.id, end).await?;
    }
    if was == BookingStatus::Listed {
        fill_places_in_txn(unit, seen.sitting_id).await?;
    }
    Ok(changed)
}
