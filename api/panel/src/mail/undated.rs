//! Finds the open tasks without a due date that an email should mention.
//! Such a task never becomes overdue, so its owners are reminded of it once instead.

use chrono::{Days, NaiveDate};
use permanence_core::rulebook::Policy;
use permanence_service::{CouncilContext, ServiceError};

use super::sent::SentLog;
use crate::tasks::engine::own_work;
use crate::tasks::record::Task;
use crate::tasks::siblings::without_twins;
use crate::tasks::stand_ins::{
    LetterActions, MinutesOf, without_covered_actions, without_covered_reviews,
    without_duplicate_minutes,
};
use crate::tasks::store::task_list_undated;

/// How long after the first owner the other owners can still get the reminder. Each person gets at most one such email a day.
const FOR_OTHER_OWNERS: Days = Days::new(1);

/// The key under which the reminder of a task is remembered.
pub(super) fn about(task: &Task) -> String {
    format!("undated:{}", task.id)
}

/// The key that remembers that a person has had their one such email on this day.
pub(super) fn of_day(today: NaiveDate) -> String {
    format!("undated:{today}")
}

/// The tasks that are to be mentioned now. As in a list of tasks, duplicates of the same work are left out.
pub(super) async fn load(
    context: &CouncilContext,
    policy: &Policy,
    today: NaiveDate,
) -> Result<Vec<Task>, ServiceError> {
    let mut all = context.read(task_list_undated).await?;
    all.retain(|it| it.details.marks.mention_on.is_some_and(|on| on <= today));
    if all.is_empty() {
        return Ok(all);
    }
    let memory = SentLog::load(context, all.iter().map(about).collect()).await?;
    all.retain(|it| {
        let first = memory.first_day(&about(it));
        first.is_none_or(|on| on.checked_add_days(FOR_OTHER_OWNERS) >= Some(today))
    });
    let letters = LetterActions::of(policy);
    let read = own_work(context).list(async move |conn, caller| {
        let all = without_duplicate_minutes(conn, caller, None, all, MinutesOf::Sitting).await?;
        let all = without_covered_reviews(conn, caller, all).await?;
        let all = without_twins(conn, caller, all).await?;
        without_covered_actions(conn, caller, all, &letters).await
    });
    read.await
}
