//! Finds the bookings that have due work, such as a notice or a removal for late papers, and has `bookings::due` do it.

use chrono::NaiveDate;
use permanence_core::evaluation::FollowUpKind;
use permanence_core::panel::Due;
use permanence_core::rulebook::Policy;
use permanence_service::audit::kinds::Cache;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, CaseId};
use permanence_store::{CaseScope, StoreError};

use super::memory::{PerCase, is_final, keep_final};
use super::{DueWorkDone, Extent, closed};
use crate::bookings::additions::unchanged_in_txn;
use crate::bookings::due::{assess, carry_out_in_txn};
use crate::bookings::item::Item;
use crate::bookings::judgement::Judgement;
use crate::bookings::record::{Booking, BookingFilter};
use crate::bookings::store::{PlacedBooking, booking_list_placed};
use crate::sittings::deadlines::edition_for;
use crate::tasks::record::Task;

const LOG_TARGET: &str = "permanence_api::panel::bookings::settle";

/// Number of bookings read at a time.
const PAGE: i64 = 200;

/// Loads an item within the caller's scope after its due work. Also returns today's assessment, if that was needed and still
/// holds.
pub(crate) async fn settled_item(
    context: &CouncilContext,
    id: BookingId,
) -> Result<(Item, Option<Judgement>), ServiceError> {
    let (scope, today) = (&context.caller.scope, context.services.today());
    let item = Item::load(context, scope, id).await?;
    if let Some(reason) = closed::leaves(context, &item) {
        closed::defer(context, item, reason).await?;
        return Ok((Item::load(context, scope, id).await?, None));
    }
    let (panel, held_on) = (item.sitting.panel.as_str(), item.sitting.held_on);
    if !may_be_due(context, &item.booking, panel, held_on, today, Extent::All) {
        return Ok((item, None));
    }
    let (judgement, due) = assess(context, &item, today).await?;
    if due.is_empty() {
        return Ok((item, Some(judgement)));
    }
    match carry_out(context, item.booking, due).await {
        // If another request changed the item first, its result is read instead.
        Ok(_) | Err(ServiceError::Stale) => Ok((Item::load(context, scope, id).await?, None)),
        Err(other) => Err(other),
    }
}

/// Does the due work of the bookings that match the filter's case and sitting. With `only`, other cases are left out.
pub(super) async fn settle(
    context: &CouncilContext,
    filter: &BookingFilter,
    only: Option<&[CaseId]>,
    as_of: NaiveDate,
    extent: Extent,
) -> Result<DueWorkDone, ServiceError> {
    let mut done = DueWorkDone::default();
    let has_rules = |it: &Policy| removes(it) || (extent != Extent::Status && notifies(it));
    if !context.council.policy().editions().iter().any(has_rules) {
        return Ok(done);
    }
    let mut after: Option<BookingId> = None;
    let mut memory = None;
    loop {
        let (filter, only) = (filter.clone(), only.map(<[_]>::to_vec));
        let read = context.work().list(async move |conn, caller| {
            booking_list_placed(conn, &caller.council, &filter, only.as_deref(), after, PAGE).await
        });
        let mut page = read.await?;
        let full = i64::try_from(page.len()).is_ok_and(|count| count == PAGE);
        after = page.last().map(|placed| placed.booking.id);
        page.retain(|it| may_be_due(context, &it.booking, &it.panel, it.held_on, as_of, extent));
        if page.is_empty() && !full {
            return Ok(done);
        }
        // The cache of settled bookings is used only for today.
        if memory.is_none() && as_of == context.services.today() {
            let board = &context.services.settled;
            memory = Some(PerCase::load(context, board, Cache::Bookings, as_of).await?);
        }
        let cases: Vec<CaseId> = page.iter().map(|placed| placed.booking.case_id).collect();
        let mut known = memory.as_ref().map(|it| it.find(&cases)).unwrap_or_default();
        for PlacedBooking { booking, held_on, .. } in page {
            let settled = known.entry(booking.case_id).or_default();
            if settled.contains(&booking.id) || is_final(context, &booking) {
                continue;
            }
            match settle_one(context, booking.id, as_of, &mut done).await {
                Ok(true) => {}
                Ok(false) => {
                    settled.push(booking.id);
                    if held_on < as_of && as_of == context.services.today() {
                        keep_final(context, &booking);
                    }
                }
                // A case whose facts cannot be read must not keep others from being listed.
                Err(ServiceError::Invalid(_) | ServiceError::Refused(_)) => {
                    tracing::warn!(target: LOG_TARGET, council = %context.caller.council, "the due work of a booking was left out: the facts of its case cannot be read");
                    done.left += 1;
                }
                Err(ServiceError::Internal(StoreError::Document(cause))) => {
                    tracing::error!(target: LOG_TARGET, %cause, "the due work of a booking was left out: a record is damaged");
                    done.left += 1;
                }
                Err(ServiceError::Stale | ServiceError::NotFound | ServiceError::Busy(_)) => {
                    done.left += 1
                }
                Err(other) => return Err(other),
            }
        }
        if let Some(memory) = &memory {
            memory.keep(known);
        }
        if !full {
            return Ok(done);
        }
    }
}

/// Does the due work of one booking. Returns whether anything was due.
async fn settle_one(
    context: &CouncilContext,
    id: BookingId,
    as_of: NaiveDate,
    done: &mut DueWorkDone,
) -> Result<bool, ServiceError> {
    let item = Item::load(context, &CaseScope::all(), id).await?;
    let (_, mut due) = assess(context, &item, as_of).await?;
    if as_of < context.services.today() {
        due = due.at_an_earlier_date();
    }
    if due.is_empty() {
        return Ok(false);
    }
    let (removes, mut codes) = (due.removes(), due.codes());
    let new = carry_out(context, item.booking, due).await?;
    codes.retain(|code| new.iter().any(|notice| notice.code == *code));
    done.removals += usize::from(removes);
    done.notices.extend(codes);
    Ok(true)
}

/// Stores the due work of a booking in its own transaction, and returns the new notices.
async fn carry_out(
    context: &CouncilContext,
    seen: Booking,
    due: Due,
) -> Result<Vec<Task>, ServiceError> {
    let work = context.work();
    work.write(async move |unit| {
        let booking = unchanged_in_txn(unit, &seen).await?;
        Ok(carry_out_in_txn(unit, booking, due).await?.1)
    })
    .await
}

/// Whether anything can be due for a booking. This quick test only avoids needless questions to the policy.
fn may_be_due(
    context: &CouncilContext,
    booking: &Booking,
    panel: &str,
    held_on: NaiveDate,
    as_of: NaiveDate,
    extent: Extent,
) -> bool {
    let policy = edition_for(context, booking.booked_on, panel, held_on);
    let (Ok(policy), true) = (policy, booking.is_active()) else { return false };
    let papers = policy.panel(Some(panel)).and_then(|panel| panel.papers_due(held_on));
    let past = papers.is_none_or(|due| due.on <= as_of);
    let removed = removes(policy) && !booking.maintained_by_chair && (past || !booking.is_listed());
    removed || (extent != Extent::Status && notifies(policy))
}

/// Whether a rule can remove a case from the list.
fn removes(policy: &Policy) -> bool {
    let mut stated = policy.rulebook.rules.iter().filter_map(|rule| rule.creates.as_ref());
    stated.any(|creates| creates.removes_from_list)
}

/// Whether a rule can create notices about a booking.
fn notifies(policy: &Policy) -> bool {
    let mut stated = policy.rulebook.rules.iter().filter_map(|rule| rule.creates.as_ref());
    stated.any(|creates| creates.kind == FollowUpKind::Notice)
}
