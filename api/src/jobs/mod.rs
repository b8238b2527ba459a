//! The scheduled jobs: they raise notices that become due, remove items from agendas, mark tasks as overdue, and delete expired
//! idempotency keys.
//!
//! `permanence jobs run` does everything that is due up to a date. It can run at any time and in several processes at once, and
//! nothing is done twice. The council's policy alone determines what is due and when. A request first does the due work of the
//! records that it is about, so no response depends on when the jobs last ran.

pub(crate) mod background;
mod memory_limit;

use chrono::{NaiveDate, TimeDelta};
use permanence_case_file::redactions;
use permanence_case_file::redactions::overwrite::overwrite;
use permanence_core::CouncilCode;
use permanence_events::webhooks::store_deliveries::delivery_forget_in_txn;
use permanence_panel::due_work::{DueWorkFor, Extent, catch_up};
use permanence_panel::papers::content;
use permanence_service::{Caller, CouncilContext, ServiceError, Services};
use permanence_store::clock::Clock;
use permanence_store::idempotency::idempotency_forget_in_txn;

pub use permanence_events::mail::{MailTotals, send_due as send_mail};
pub use permanence_service::JOBS_ACTOR as ACTOR;

/// The notice that sends the papers to the chair; the report counts it separately.
const PAPERS_TO_CHAIR: &str = "papers_to_chair";

/// How long the deliveries of webhooks are kept.
const KEEP_DELIVERIES: TimeDelta = TimeDelta::days(30);

/// Result of the jobs for one council.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Report {
    pub council: String,
    /// Reminders and other notices about bookings that became due.
    pub notices: usize,
    /// Items removed from the list.
    pub removals: usize,
    /// Items whose papers became due to be sent to the chair.
    pub papers_sent: usize,
    /// Tasks, letters, records and distributions marked as overdue.
    pub overdue: usize,
    /// Pieces of work that were left for the next run because of a concurrent change.
    pub left: usize,
    /// Expired idempotency keys that were deleted.
    pub forgotten: usize,
}

/// Performs everything that is due up to a date, for one council or for all.
///
/// # Errors
///
/// If a council's policy returns no answer or the database fails. All other work is still done, and the first error is returned.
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
        reports.push(run_for(services, council.code(), as_of).await);
    }
    reports.into_iter().collect()
}

pub(crate) async fn run_for(
    services: &Services,
    council: &CouncilCode,
    as_of: NaiveDate,
) -> Result<Report, ServiceError> {
    let context = services.context(Caller::of_jobs(council))?;
    // The destruction log is applied first, so that no work is done on redacted records that a restore has brought back.
    let logged = match redactions::watch::tidy(services, council).await {
        Err(lost @ ServiceError::Conflict(_)) => return Err(lost),
        other => other,
    };
    let done = catch_up(&context, DueWorkFor::Council, Extent::AllAsOf(as_of)).await;
    let forgotten = forget_keys(&context).await;
    let uploads = content::tidy(&services.store, council).await;
    let overwritten = overwrite(&services.store, council, false, services.now()).await;
    logged?;
    uploads.and(overwritten)?;
    let done = done?;
    let papers_sent = done.notices.iter().filter(|code| **code == *PAPERS_TO_CHAIR).count();
    Ok(Report {
        council: council.to_string(),
        notices: done.notices.len() - papers_sent,
        removals: done.removals,
        papers_sent,
        overdue: done.overdue,
        left: done.left,
        forgotten: forgotten?,
    })
}

/// Deletes expired idempotency keys, and old deliveries of webhooks. Their expiry depends on the clock and not on the date of the
/// run.
async fn forget_keys(context: &CouncilContext) -> Result<usize, ServiceError> {
    let work = context.work();
    work.write(async move |unit| {
        delivery_forget_in_txn(unit.tx, unit.council, Clock::System.now() - KEEP_DELIVERIES)
            .await?;
        Ok(idempotency_forget_in_txn(unit.tx, unit.council, unit.now).await?)
    })
    .await
}
