//! Runs of jobs, which claim each subject once.

use chrono::{DateTime, NaiveDate, Utc};

/// A run of a job for one subject.
#[derive(Debug, Clone, PartialEq)]
pub struct JobRun {
    /// Name of the job, or the code of the notice that it sends.
    pub job: String,
    /// Subject of the run.
    pub subject: String,
    /// Due date.
    pub due_on: NaiveDate,
    /// Date for which the jobs were run.
    pub as_of: NaiveDate,
    /// Time of the run.
    pub ran_at: DateTime<Utc>,
    /// Code of the result.
    pub outcome: &'static str,
    /// Further details.
    pub details: serde_json::Value,
}
