//! Runs of jobs, which claim each subject once.

use chrono::{DateTime, NaiveDate, Utc};

#[derive(Debug, Clone, PartialEq)]
pub struct JobRun {
    /// Name of the job, or the code of the notice that it sends.
    pub job: String,
    pub subject: String,
    pub due_on: NaiveDate,
    /// Date for which the jobs were run.
    pub as_of: NaiveDate,
    pub ran_at: DateTime<Utc>,
    /// Code of the result.
    pub outcome: &'static str,
    pub details: serde_json::Value,
}
