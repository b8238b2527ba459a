//! Scheduled jobs: notices that become due, removal of items from the list, overdue notices, and deletion of expired
//! idempotency keys.
//!
//! `permanence jobs run` performs everything that is due up to a date. It can run at any time and in several processes at once:
//! each task is performed only once.
//! The council's policy alone determines what is due and when. Requests do the due work of the records that they are about,
//! so no answer depends on when the job ran. A notice stays open until it is sent.

pub(crate) mod background;
mod items;
mod overdue;

use chrono::{NaiveDate, TimeDelta};
use permanence_core::CouncilCode;
use permanence_events::webhooks::store_deliveries::delivery_forget_in_txn;
use permanence_service::{Caller, CouncilContext, ServiceError, Services};
use permanence_store::Tx;
use permanence_store::clock::Clock;
use permanence_store::idempotency::idempotency_forget_in_txn;

pub use permanence_panel::follow_ups::job_run as record;
pub use permanence_service::JOBS_ACTOR as ACTOR;

/// How long the deliveries of webhooks are kept.
const KEEP_DELIVERIES: TimeDelta = TimeDelta::days(30);

/// Result of the jobs for one council.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Report {
    /// Code of the council.
    pub council: String,
    /// Reminders and other notices about bookings that became due.
    pub notices: usize,
    /// Items removed from the list.
    pub removals: usize,
    /// Items whose papers became due to be sent to the chair.
    pub papers_sent: usize,
    /// Actions, letters, records and distributions marked as overdue.
    pub overdue: usize,
    /// Tasks left for the next run because of a concurrent change.
    pub left: usize,
    /// Expired idempotency keys that were deleted.
    pub forgotten: usize,
}

/// Performs everything that is due up to a date, for one council or for all.
///
/// # Errors
///
/// If a council's policy returns no answer or the database fails. Tasks completed before the error stay completed.
pub async fn run(
    services: &Services,
    as_of: NaiveDate,
    only: Option<&CouncilCode>,
) -> Result<Vec<Report>, ServiceError> {
    let mut reports = Vec::new();
    for council in services.councils.iter() {
        if only.is_some_and(|only| only != council.code()) {
            continue;
        }
        let panel = CouncilContext {
            services: services.clone(),
            caller: Caller::of_jobs(council.code()),
            council: council.clone(),
        };
        let mut report = Report { council: council.code().to_string(), ..Report::default() };
        items::run(&panel, as_of, &mut report).await?;
        overdue::run(&panel, as_of, &mut report).await?;
        report.forgotten = forget_keys(&panel).await?;
        reports.push(report);
    }
    Ok(reports)
}

/// Deletes expired idempotency keys, and old deliveries of webhooks. Their expiry depends on the clock and not on the date of the
/// run.
async fn forget_keys(context: &CouncilContext) -> Result<usize, ServiceError> {
    let (council, now) = (context.caller.council.clone(), context.services.now());
    let work = async move |tx: &mut Tx| {
        delivery_forget_in_txn(tx, &council, Clock::System.now() - KEEP_DELIVERIES).await?;
        Ok(idempotency_forget_in_txn(tx, &council, now).await?)
    };
    context.services.store.write(work).await
}
