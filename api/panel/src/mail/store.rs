//! The queries that only mail needs.

use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_store::schema::job_runs;
use permanence_store::{Conn, Document, StoreError, Tx, load, on};
use serde_json::Value;

/// Number of jobs in one query.
const PAGE: usize = 500;

/// The runs of these jobs, each with its job and its details.
pub(super) async fn job_run_details(
    conn: &mut Conn,
    council: &CouncilCode,
    jobs: &[String],
) -> Result<Vec<(String, Value)>, StoreError> {
    let mut all = Vec::new();
    for page in jobs.chunks(PAGE) {
        let rows: Vec<(String, Document)> = load!(
            conn,
            job_runs::table
                .filter(job_runs::council.eq(council.as_str()))
                .filter(job_runs::job.eq_any(page))
                .select((job_runs::job, job_runs::details))
        )?;
        all.extend(rows.into_iter().map(|(job, details)| (job, details.0)));
    }
    Ok(all)
}

pub(super) async fn job_runs_delete_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    job: &str,
) -> Result<(), StoreError> {
    let runs = job_runs::table.filter(job_runs::council.eq(council.as_str()));
    on!(tx, execute(diesel::delete(runs.filter(job_runs::job.eq(job)))))?;
    Ok(())
}
