//! The work that a council's policy makes due for an item: notices, and its removal from the list of its sitting.
//!
//! A request does the due work of the items that it is about before anything else, and `permanence jobs run` does that of
//! all items. So no answer depends on when the job ran.

use std::collections::BTreeSet;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_core::contract::Output;
use permanence_core::evaluation::FollowUp as Asked;
use permanence_core::life_cycle::BookingMove;
use serde_json::{Map, json};

use super::item::Item;
use super::judgement::Judgement;
use super::record::{Booking, BookingStatus};
use super::store::{booking_list_of_sitting, booking_update_in_txn};
use crate::panel::follow_ups::cancellation::cancel_in_txn;
use crate::panel::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState};
use crate::panel::follow_ups::service::{Draft, Origin, notices};
use crate::panel::follow_ups::store::{follow_up_create_in_txn, follow_up_list_of_booking};
use crate::panel::follow_ups::upgraded::is_upgraded;
use crate::panel::sittings::places::overlaps;
use crate::panel::sittings::waiting::fill_places_in_txn;
use crate::policy::ask::CouncilContext;
use crate::service::{Caller, ServiceError};
use crate::store::Tx;

/// The reason for the status of an item that was removed from the list.
const PAPERS_MISSING: &str = "papers_missing";

/// Member of the notice about a removal that lists the missing papers.
const MISSING: &str = Output::MissingPapers.name();

/// What is due for an item.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Due {
    /// Notices that are to be sent.
    notices: Vec<Draft>,
    /// Whether the item comes off the list, or back on it.
    list: Option<BookingMove>,
    /// Notices about the removal.
    removal: Vec<Draft>,
}

impl Due {
    /// What is due for an item on the date of its assessment.
    ///
    /// The assessment is that of [`assess`]: for an item that was removed, it tells whether this was right.
    pub(crate) fn of(item: &Item, judgement: &Judgement) -> Self {
        let removal = judgement.notices.iter().find(|one| one.removes_from_list);
        let removal = removal.filter(|_| !item.booking.maintained_by_chair);
        let list = match (item.booking.status, removal) {
            (BookingStatus::Listed, Some(_)) => Some(BookingMove::Remove),
            (BookingStatus::RemovedFromList, None) => Some(BookingMove::Restore),
            (BookingStatus::Listed, None) => None,
            _ => return Self::default(),
        };
        // What was due while the item was on the list is due all the same.
        let last = removal.and(judgement.papers_due_on).unwrap_or(judgement.as_of);
        let last = last.min(judgement.as_of);
        let others = judgement.notices.iter().filter(|one| !one.removes_from_list);
        let sent = others.filter(|one| one.due_on.is_some_and(|due_on| due_on <= last));
        let mut due = Self {
            notices: sent.flat_map(|one| notices(one, one.due_on)).collect(),
            list,
            removal: Vec::new(),
        };
        if due.removes() {
            due.removal =
                removal.map(|one| removal_notices(item, judgement, one)).unwrap_or_default();
        }
        // An earlier version has dealt with the notices of this sitting, and it is too late for others.
        let is_over =
            item.sitting.held_on < judgement.as_of && item.notices.iter().any(is_upgraded);
        due.notices.retain(|draft| !is_over && is_new(draft, &item.notices, &item.booking));
        due
    }

    /// Without a return to the list: an item that is off it today may have been on it at an earlier date.
    #[must_use]
    pub(crate) fn at_an_earlier_date(mut self) -> Self {
        self.list = self.list.filter(|wanted| *wanted != BookingMove::Restore);
        self
    }

    /// Codes of the notices, without those about a removal.
    pub(crate) fn codes(&self) -> BTreeSet<Code> {
        self.notices.iter().map(|draft| draft.code.clone()).collect()
    }

    /// Whether the item comes off the list.
    pub(crate) fn removes(&self) -> bool {
        self.list == Some(BookingMove::Remove)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.notices.is_empty() && self.list.is_none()
    }
}

/// The notices about the removal of an item, due on the first day on which it is off the list.
fn removal_notices(item: &Item, judgement: &Judgement, one: &Asked) -> Vec<Draft> {
    if one.to.is_empty() {
        return Vec::new();
    }
    let mut one = one.clone();
    one.details = Map::from_iter([
        (MISSING.to_owned(), json!(judgement.missing_papers)),
        ("heldOn".to_owned(), json!(item.sitting.held_on)),
    ]);
    let first = judgement.papers_due_on.and_then(|day| day.succ_opt());
    let on = first.map_or(judgement.as_of, |day| day.max(item.booking.booked_on));
    notices(&one, Some(on))
}

/// Whether a notice was not created yet for this booking and its sitting.
fn is_new(draft: &Draft, known: &[FollowUp], booking: &Booking) -> bool {
    let is_same = |known: &FollowUp| {
        known.kind == FollowUpKind::Notice
            && known.status != FollowUpState::Cancelled
            && known.sitting_id == Some(booking.sitting_id)
            && (&known.code, &known.responsible_role, known.due_on)
                == (&draft.code, &draft.responsible_role, draft.due_on)
    };
    !known.iter().any(is_same)
}

/// Assesses an item, and returns what is due for it on that day.
///
/// An item that was removed from the list is assessed as if it was still on it: papers that were received in time may
/// have been recorded later.
///
/// # Errors
/// Any error of the policy.
pub(crate) async fn assess(
    context: &CouncilContext,
    item: &Item,
    as_of: NaiveDate,
) -> Result<(Judgement, Due), ServiceError> {
    let judgement = if item.booking.status == BookingStatus::RemovedFromList {
        let mut listed = item.clone();
        listed.booking.status = BookingStatus::Listed;
        listed.judge(context, as_of).await?
    } else {
        item.judge(context, as_of).await?
    };
    let due = Due::of(item, &judgement);
    Ok((judgement, due))
}

/// Does the due work of an item that a request creates or changes, and updates the item.
///
/// The caller holds the lock of the sitting, and has read the booking in the same transaction.
pub(crate) async fn complete_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    item: &mut Item,
    due: Due,
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    if due.is_empty() {
        return Ok(());
    }
    let (booking, _) = carry_out_in_txn(tx, caller, item.booking.clone(), due, now).await?;
    let mut notices = follow_up_list_of_booking(tx, &caller.council, booking.id).await?;
    notices.retain(|one| one.kind == FollowUpKind::Notice);
    (item.booking, item.notices) = (booking, notices);
    Ok(())
}

/// Does the due work of an item. Returns the booking and the new notices.
///
/// The caller holds the lock of the sitting, and has read the booking in the same transaction.
pub(crate) async fn carry_out_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    mut booking: Booking,
    due: Due,
    now: DateTime<Utc>,
) -> Result<(Booking, Vec<FollowUp>), ServiceError> {
    let request_id = caller.request_id.clone();
    let caller = &Caller { request_id, ..crate::jobs::caller(&caller.council) };
    let origin = Origin::from(&booking);
    // Another request may have done the same in the meantime.
    let known = follow_up_list_of_booking(tx, &caller.council, booking.id).await?;
    let drafts = due.notices.into_iter().chain(due.removal);
    let drafts = drafts.filter(|draft| is_new(draft, &known, &booking));
    let new: Vec<FollowUp> = drafts.map(|draft| draft.into_follow_up(origin, now)).collect();
    follow_up_create_in_txn(tx, &caller.council, &new).await?;
    for notice in &new {
        caller.record(tx, now, notice, None)?;
    }
    let Some((wanted, status)) = due.list.and_then(|it| Some((it, booking.status.after(it)?)))
    else {
        return Ok((booking, new));
    };
    if wanted == BookingMove::Restore {
        let about_removal =
            |one: &FollowUp| one.kind == FollowUpKind::Notice && one.details.get(MISSING).is_some();
        let outdated = known.into_iter().filter(about_removal);
        cancel_in_txn(tx, caller, outdated, "papers_in_time", now).await?;
        free_slot_in_txn(tx, caller, &mut booking).await?;
    }
    booking.status = status;
    booking.status_reason = (wanted == BookingMove::Remove).then(|| PAPERS_MISSING.to_owned());
    booking.updated_at = now;
    let booking =
        booking_update_in_txn(tx, &caller.council, booking).await?.ok_or(ServiceError::Stale)?;
    caller.record(tx, now, &booking, None)?;
    if wanted == BookingMove::Remove {
        fill_places_in_txn(tx, caller, booking.sitting_id, now).await?;
    }
    Ok((booking, new))
}

/// Clears the slot of an item that returns to the list if another item has got it in the meantime.
async fn free_slot_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    booking: &mut Booking,
) -> Result<(), ServiceError> {
    let others = booking_list_of_sitting(tx, &caller.council, booking.sitting_id).await?;
    if others.iter().any(|other| overlaps(booking, other)) {
        booking.slot_starts_at = None;
        booking.slot_ends_at = None;
    }
    Ok(())
}
