//! A task without a date never becomes overdue, so a message mentions it once.

use chrono::{Days, NaiveDate};
use permanence_core::rulebook::Policy;
use permanence_service::{CouncilContext, ServiceError};

use super::sent::Memory;
use crate::tasks::engine::own_work;
use crate::tasks::record::Task;
use crate::tasks::siblings::once;
use crate::tasks::stand_ins::{LetterActions, MinutesOf, letters_once, minutes_once, reviews_once};
use crate::tasks::store::task_list_undated;

/// After one owner has had the message, the others can get it for this time. One of them may have had today's message already.
const FOR_OTHER_OWNERS: Days = Days::new(1);

/// The name of the news about a task.
pub(super) fn about(task: &Task) -> String {
    format!("undated:{}", task.id)
}

/// The name under which a person's one message of a day is remembered.
pub(super) fn of_day(today: NaiveDate) -> String {
    format!("undated:{today}")
}

/// The tasks that are to be mentioned now. Like a list of tasks, it has each piece of work once.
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
    let memory = Memory::load(context, all.iter().map(about).collect()).await?;
    all.retain(|it| {
        let first = memory.first_day(&about(it));
        first.is_none_or(|on| on.checked_add_days(FOR_OTHER_OWNERS) >= Some(today))
    });
    let letters = LetterActions::of(policy);
    let read = own_work(context).list(async move |conn, caller| {
        let all = minutes_once(conn, (caller, None), all, MinutesOf::Sitting).await?;
        let all = reviews_once(conn, caller, all).await?;
        let all = once(conn, caller, all).await?;
        letters_once(conn, caller, all, &letters).await
    });
    read.await
}
