//! The due work for one booking: the notices that the policy requires by now, and taking the booking off the agenda if its papers are late.
//!
//! `assess` finds out what is due, and the other functions store it. `due_work::bookings` chooses the bookings.

use chrono::NaiveDate;
use permanence_core::life_cycle::BookingMove;
use permanence_core::panel::places::overlaps;
use permanence_core::panel::{Assessment, Due};
use permanence_core::tasks::of_booking::notices;
use permanence_service::{Caller, CouncilContext, ServiceError, Unit};

use super::item::Item;
use super::judgement::Judgement;
use super::record::{Booking, BookingStatus};
use super::store::booking_list_of_sitting;
use crate::sittings::waiting::fill_places_in_txn;
use crate::tasks::engine::{self, of_booking_in_txn};
use crate::tasks::record::{FollowUpKind, Task, Verdict};
use crate::tasks::store::task_list_of_booking;
use crate::tasks::upgraded::is_upgraded;

/// The reason for the status of an item that was removed from the list.
const PAPERS_MISSING: &str = "papers_missing";

/// What is due for an item on the date of an assessment by [`assess`].
pub(crate) fn due(item: &Item, judgement: &Judgement) -> Due {
    let said = Assessment {
        as_of: judgement.as_of,
        held_on: item.sitting.held_on,
        papers_due_on: judgement.papers_due_on,
        missing_papers: judgement.missing_papers.as_deref(),
        notices: &judgement.notices,
    };
    let mut due = Due::of(&item.booking, &[], said);
    if !item.notices.is_empty() {
        let stored = engine::plan(item.notices.iter().cloned(), item.booking.updated_at);
        due.notices
            .retain(|it| notices(&item.booking, [it.clone()]).iter().any(|it| stored.lacks(it)));
    }
    // A past sitting whose notices were migrated from an older database gets no further notices.
    if said.held_on < said.as_of && item.notices.iter().any(is_upgraded) {
        due.notices.clear();
    }
    due
}

/// Assesses an item, and returns what is due for it on that day.
///
/// An item that was removed from the list is assessed as if it was still on it: papers that were received in time may
/// have been recorded later.
pub(crate) async fn assess(
    context: &CouncilContext,
    item: &Item,
    as_of: NaiveDate,
) -> Result<(Judgement, Due), ServiceError> {
    let judgement = if item.booking.status == BookingStatus::RemovedFromList {
        let mut listed = item.clone();
        listed.booking.status = BookingStatus::Listed;
        // If its slot was given to another booking, it is assessed without a slot.
        if item.others.iter().any(|other| overlaps(&item.booking, other)) {
            (listed.booking.slot_starts_at, listed.booking.slot_ends_at) = (None, None);
        }
        listed.judge(context, as_of).await?
    } else {
        item.judge(context, as_of).await?
    };
    let due = due(item, &judgement);
    Ok((judgement, due))
}

/// Does the due work of an item that a request creates or changes, and updates the item.
///
/// The caller holds the lock of the sitting, and has read the booking in the same transaction.
pub(crate) async fn complete_in_txn(
    unit: &mut Unit<'_>,
    item: &mut Item,
    due: Due,
) -> Result<(), ServiceError> {
    if due.is_empty() {
        return Ok(());
    }
    let (booking, _) = carry_out_in_txn(unit, item.booking.clone(), due).await?;
    let mut notices = task_list_of_booking(unit.tx, unit.council, booking.id).await?;
    notices.retain(|one| one.kind == FollowUpKind::Notice);
    (item.booking, item.notices) = (booking, notices);
    Ok(())
}

/// Does the due work of an item. Returns the booking and the new notices.
///
/// The caller holds the lock of the sitting, and has read the booking in the same transaction.
pub(crate) async fn carry_out_in_txn(
    unit: &mut Unit<'_>,
    mut booking: Booking,
    due: Due,
) -> Result<(Booking, Vec<Task>), ServiceError> {
    let jobs =
        Caller { request_id: unit.caller.request_id.clone(), ..Caller::of_jobs(unit.council) };
    let unit = &mut Unit::new(unit.tx, &jobs, unit.now);
    let step = due.list.and_then(|it| Some((it, booking.status.after(it)?)));
    let is_back = step.is_some_and(|(wanted, _)| wanted == BookingMove::Restore);
    let wanted = notices(&booking, due.notices.into_iter().chain(due.removal));
    let outdated = |task: &Task| {
        (is_back && task.is_about_removal()).then(|| Verdict::cancel("papers_in_time"))
    };
    let new = of_booking_in_txn(unit, booking.id, |plan| plan.want(&wanted, outdated)).await?;
    let Some((wanted, status)) = step else { return Ok((booking, new)) };
    if is_back {
        // Another item may have got its slot in the meantime.
        let others = booking_list_of_sitting(unit.tx, unit.council, booking.sitting_id).await?;
        if others.iter().any(|other| overlaps(&booking, other)) {
            (booking.slot_starts_at, booking.slot_ends_at) = (None, None);
        }
    }
    booking.status = status;
    booking.status_reason = (wanted == BookingMove::Remove).then(|| PAPERS_MISSING.to_owned());
    let booking = unit.update(booking, None).await?;
    if wanted == BookingMove::Remove {
        fill_places_in_txn(unit, booking.sitting_id).await?;
    }
    Ok((booking, new))
}
