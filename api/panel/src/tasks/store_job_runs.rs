//! Claims a piece of background work, so that it is done only once even with several servers.
//!
//! Table `job_runs`.
//! The claim and the work are in one transaction; a concurrent process waits for it and then finds the subject claimed.

use diesel::ExpressionMethods as _;
use permanence_core::CouncilCode;
use permanence_store::ids::JobRunId;
use permanence_store::schema::job_runs;
use permanence_store::{Document, Moment, StoreError, Tx, on};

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
