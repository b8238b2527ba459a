//! Lets the tasks and the trackers use the children that the weekly list has just prepared, so that they need not read them again.
//!
//! Nothing is written here. A child for whom nothing is due is cached as settled, and any other is left to the next list of tasks.

use chrono::NaiveDate;
use permanence_cases::facts::prepared::PreparedChild;
use permanence_service::audit::kinds::Cache;
use permanence_service::board::CaseCache;
use permanence_service::{CouncilContext, ServiceError};

use super::memory::PerCase;
use super::trackers::TrackerFit;
use super::{children, trackers};

const LOG_TARGET: &str = "permanence_api::panel::tasks::settle";

/// Runs `prepare`, which reads some children and derives their facts for `today`, and returns its own result.
///
/// The state of the records is noted before they are read, so a change in between is never cached as settled.
///
/// # Errors
/// Those of `prepare`, and of the store before it runs.
pub async fn with_prepared<T>(
    context: &CouncilContext,
    today: NaiveDate,
    prepare: impl AsyncFnOnce() -> Result<(T, Vec<PreparedChild>), ServiceError>,
) -> Result<T, ServiceError> {
    let tasks = PerCase::load(context, &context.services.followed_up, Cache::Tasks, today).await?;
    let board = context.services.kept.of::<CaseCache<TrackerFit>>(&context.caller.council);
    let fits = match context.policy(today)?.rulebook.has_tracker_conditions() {
        true => Some(PerCase::load(context, &*board, Cache::Findings, today).await?),
        false => None,
    };
    let (result, mut prepared) = prepare().await?;
    let check = async {
        if let Some(fits) = &fits {
            prepared = Box::pin(trackers::note_settled(context, fits, prepared)).await?;
        }
        Box::pin(children::note_settled(context, &tasks, prepared)).await
    };
    // The list must not fail because of the tasks. Their own request does the work again, and reports its error.
    if today == context.services.today()
        && let Err(fault) = check.await
    {
        let error = &fault as &dyn std::error::Error;
        tracing::debug!(target: LOG_TARGET, error, "the tasks were not checked with the weekly list");
    }
    Ok(result)
}
