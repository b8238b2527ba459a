//! Runs of jobs. A job claims its subject first, so that each task is performed only once.
//!
//! Table `job_runs`. The claim and the effect are in one transaction; a concurrent process waits for it and then finds the
//! subject claimed.

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_store::ids::JobRunId;
use permanence_store::schema::job_runs;
use permanence_store::{Conn, Document, Moment, StoreError, Tx, load, on};

use super::record::JobRun;

/// Claims a run; returns false if it was already claimed.
pub async fn job_run_claim_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    run: &JobRun,
) -> Result<bool, StoreError> {
    let row = (
        job_runs::council.eq(council.as_str()),
        job_runs::id.eq(JobRunId::generate()),
        job_runs::job.eq(&run.job),
        job_runs::subject.eq(&run.subject),
        job_runs::due_on.eq(run.due_on),
        job_runs::as_of.eq(run.as_of),
        job_runs::ran_at.eq(Moment::new(run.ran_at)),
        job_runs::outcome.eq(run.outcome),
        job_runs::details.eq(Document(run.details.clone())),
    );
    let made = on!(
        tx,
        execute(diesel::insert_into(job_runs::table).values(row).on_conflict_do_nothing())
    )?;
    Ok(made == 1)
}

/// Returns the runs of a job that are already claimed, by subject and due date.
pub async fn job_runs_claimed(
    conn: &mut Conn,
    council: &CouncilCode,
    job: &str,
    subjects: &[String],
) -> Result<Vec<(String, NaiveDate)>, StoreError> {
    if subjects.is_empty() {
        return Ok(Vec::new());
    }
    load!(
        conn,
        job_runs::table
            .filter(job_runs::council.eq(council.as_str()))
            .filter(job_runs::job.eq(job))
            .filter(job_runs::subject.eq_any(subjects))
            .select((job_runs::subject, job_runs::due_on))
    )
}
