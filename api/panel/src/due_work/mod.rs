//! The work that becomes due as time passes: notices, the removal of bookings from the list of their sitting, and
//! the tasks that records start and clear.
//!
//! Each request first does the due work for the records that it uses, and `permanence jobs run` does it for the whole
//! council. So no response depends on when the job last ran.

mod bookings;
pub mod chairs;
mod children;
pub(crate) mod closed;
mod memory;
mod minutes;
pub(crate) mod overdue;
pub mod postponed;
pub mod prepared;
pub mod restored;
mod restrictions;
mod status;
pub(crate) mod store;
mod syncs;
pub mod trackers;
mod unchanged;

use chrono::NaiveDate;
use futures_util::future::LocalBoxFuture;
use permanence_core::Code;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::{BookingId, CaseId, SittingId};
use permanence_store::of_cases::distinct;

use self::unchanged::{CouncilWork, unless_unchanged};
use crate::bookings::item::Item;
use crate::bookings::judgement::Judgement;
use crate::bookings::record::BookingFilter;
use crate::tasks::engine::own_work;
use crate::tasks::record::TaskFilter;

pub(crate) use bookings::settled_item;

const LOG_TARGET: &str = "permanence_api::panel::tasks::settle";

/// The records whose due work is done, also those outside the caller's scope.
#[derive(Debug, Clone, Copy)]
pub enum DueWorkFor<'a> {
    Council,
    Case(CaseId),
    Sitting(SittingId),
    /// The case and the sitting of a filter.
    Bookings(&'a BookingFilter),
    /// The bookings of the case and the sitting of a filter, and the tasks of all records that it names.
    FollowUps(&'a TaskFilter),
}

/// How much of the due work to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    /// Only what changes the status of bookings, from which facts about children follow.
    Status,
    /// Also notices and tasks.
    All,
    /// As `All`, but as of another day than today.
    AllAsOf(NaiveDate),
}

/// What a run of the due work has done.
#[derive(Debug, Default)]
pub struct DueWorkDone {
    /// Codes of the new notices about bookings, one for each booking; without those about a removal.
    pub notices: Vec<Code>,
    /// Number of bookings that came off the list.
    pub removals: usize,
    /// Number of bookings that were left out because of a concurrent change, or because their facts cannot be read.
    pub left: usize,
    /// Number of new notices about tasks that are overdue or have a reminder.
    pub overdue: usize,
}

/// Does the due work for some records.
pub fn catch_up<'a>(
    context: &'a CouncilContext,
    about: DueWorkFor<'a>,
    extent: Extent,
) -> LocalBoxFuture<'a, Result<DueWorkDone, ServiceError>> {
    Box::pin(async move {
        let as_of = match extent {
            Extent::AllAsOf(day) => day,
            Extent::Status | Extent::All => context.services.today(),
        };
        let (case_id, sitting_id) = match about {
            DueWorkFor::Council => (None, None),
            DueWorkFor::Case(id) => (Some(id), None),
            DueWorkFor::Sitting(id) => (None, Some(id)),
            DueWorkFor::Bookings(filter) => (filter.case_id, filter.sitting_id),
            DueWorkFor::FollowUps(filter) => (filter.case_id, filter.sitting_id),
        };
        let mut done = match (case_id, sitting_id, extent) {
            (None, None, Extent::Status | Extent::All) => {
                Box::pin(status::update(context, extent)).await?
            }
            _ => {
                let filter = BookingFilter { case_id, sitting_id, ..BookingFilter::default() };
                closed::defer_all(context, &filter).await?;
                bookings::settle(context, &filter, None, as_of, extent).await?
            }
        };
        // One case's tasks are updated even for `Extent::Status`, because its completed tasks are among its facts.
        if extent != Extent::Status || matches!(about, DueWorkFor::Case(_)) {
            children::update_tasks(context, case_id.map(|id| vec![id])).await?;
        }
        if extent != Extent::Status {
            if case_id.is_none() {
                minutes::update_tasks(context, sitting_id).await?;
            }
            let filter = match about {
                DueWorkFor::FollowUps(filter) => filter.clone(),
                _ => TaskFilter { case_id, sitting_id, ..TaskFilter::default() },
            };
            if filter.is_of_whole_council()
                && (context.caller.scope.all || context.caller.access.chairs(None))
            {
                Box::pin(update_council_tasks(context, as_of)).await?;
            }
            done.overdue = overdue::notify(context, &filter, as_of).await?;
        }
        Ok(done)
    })
}

/// Updates the trackers, and the tasks that belong to no child and no sitting.
async fn update_council_tasks(
    context: &CouncilContext,
    as_of: NaiveDate,
) -> Result<(), ServiceError> {
    let today = context.services.today();
    Box::pin(trackers::update_changed(context)).await?;
    update_duties(context, as_of).await?;
    // This is never skipped, because a sync can confirm a child without an audit event.
    Box::pin(syncs::settle(context)).await?;
    unless_unchanged(context, CouncilWork::Chairs, today, Box::pin(chairs::settle(context)))
        .await?;
    let work = Box::pin(restrictions::settle(context));
    unless_unchanged(context, CouncilWork::Restrictions, today, work).await.map(drop)
}

/// Updates the tasks for the council's repeating duties.
pub(crate) async fn update_duties(
    context: &CouncilContext,
    as_of: NaiveDate,
) -> Result<(), ServiceError> {
    let work = Box::pin(crate::duties::actions::settle(context, as_of));
    unless_unchanged(context, CouncilWork::Duties, as_of, work).await.map(drop)
}

/// Does the due work that a list of tasks within these scopes can show, so that a social worker does not wait for the whole council.
pub(crate) async fn catch_up_within(
    context: &CouncilContext,
    filter: &TaskFilter,
    scopes: Vec<CaseScope>,
) -> Result<(), ServiceError> {
    if filter.case_id.is_some()
        || scopes.iter().any(|it| it.all)
        || context.caller.access.chairs(None)
    {
        return catch_up(context, DueWorkFor::FollowUps(filter), Extent::All).await.map(drop);
    }
    // The removal of another child can give one of these a place.
    status::update(context, Extent::Status).await?;
    let read = context.work().list(async move |conn, caller| {
        let mut ids = Vec::new();
        for scope in &scopes {
            ids.extend(store::case_ids_with_siblings(conn, &caller.council, scope).await?);
        }
        Ok::<_, ServiceError>(distinct(ids))
    });
    let (ids, today) = (read.await?, context.services.today());
    bookings::settle(context, &BookingFilter::default(), Some(&ids), today, Extent::All).await?;
    children::update_tasks(context, Some(ids.clone())).await?;
    minutes::update_tasks(context, filter.sitting_id).await?;
    let filter = TaskFilter { only_cases: Some(ids), ..filter.clone() };
    overdue::notify(context, &filter, today).await.map(drop)
}

/// Updates the tasks of a case, or of a sitting's minutes, after a stored change. The change stands if this fails, and the next
/// list of tasks tries again.
pub async fn follow_change(context: &CouncilContext, about: DueWorkFor<'_>) {
    let done = match about {
        DueWorkFor::Sitting(id) => Box::pin(minutes::update_tasks(context, Some(id))).await,
        _ => catch_up(context, about, Extent::Status).await.map(drop),
    };
    if let Err(fault) = done {
        let error = &fault as &dyn std::error::Error;
        tracing::warn!(target: LOG_TARGET, error, "the tasks were not updated after a change");
    }
}

/// As [`settled_item`], and also with the notices about its tasks.
pub(crate) async fn settled_item_with_notices(
    context: &CouncilContext,
    id: BookingId,
) -> Result<(Item, Option<Judgement>), ServiceError> {
    overdue::notify_of_booking(context, id).await?;
    let (item, judgement) = settled_item(context, id).await?;
    if !children::update_tasks(context, Some(vec![item.booking.case_id])).await? {
        return Ok((item, judgement));
    }
    Ok((Item::load(context, &context.caller.scope, id).await?, None))
}
