//! Finds the tasks that are overdue or have a reminder, and has their notices created.

use chrono::NaiveDate;
use permanence_core::contract::code::MINUTES;
use permanence_core::contract::code::task::{PROVIDE_PAPERS, SUBMIT_PAPERS};
use permanence_core::tasks::of_task::{overdue, reminder};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, TaskId};
use permanence_store::{CaseScope, Conn, StoreError};

use super::store::notices_about;
use super::unchanged::{CouncilWork, unless_unchanged};
use crate::tasks::engine::{self, Lock, Tally, own_work};
use crate::tasks::record::{ABOUT_ACCESS, Cause, TASKS, Task, TaskFilter, TaskState, WantedTask};
use crate::tasks::siblings::without_twins;
use crate::tasks::stand_ins::{MinutesOf, without_covered_reviews, without_duplicate_minutes};
use crate::tasks::store::{
    TaskPage, task_list_of_booking, task_list_of_kinds, task_list_to_remind,
};

/// Number of tasks read at a time.
const PAGE: i64 = 200;

/// Creates the notices for the overdue tasks and due reminders that match a filter. Returns how many it created.
pub(super) async fn notify(
    context: &CouncilContext,
    about: &TaskFilter,
    as_of: NaiveDate,
) -> Result<usize, ServiceError> {
    let work = Box::pin(async {
        let mut tally = Tally::default();
        chase(context, about, as_of, &mut tally).await?;
        remind(context, about, as_of, &mut tally).await?;
        Ok(tally)
    });
    match about.is_of_whole_council() {
        true => unless_unchanged(context, CouncilWork::OverdueNotices, as_of, work).await,
        false => Ok(work.await?.created),
    }
}

/// Creates the notices for the tasks that are overdue.
async fn chase(
    context: &CouncilContext,
    about: &TaskFilter,
    as_of: NaiveDate,
    tally: &mut Tally,
) -> Result<(), ServiceError> {
    let TaskFilter { case_id, booking_id, sitting_id, decision_id, .. } = *about;
    let late = TaskFilter {
        case_id,
        booking_id,
        sitting_id,
        decision_id,
        only_cases: about.only_cases.clone(),
        overdue_on: Some(as_of),
        ..TaskFilter::default()
    };
    for kinds in about.read_together(&TASKS) {
        let mut after: Option<(NaiveDate, TaskId)> = None;
        loop {
            let (filter, kinds) = (late.clone(), kinds.to_vec());
            let read = context.work().list(async move |conn, caller| {
                let (all, rows) =
                    (CaseScope::all(), TaskPage { after: after.as_ref(), limit: PAGE });
                task_list_of_kinds(conn, &caller.council, &all, &kinds, &filter, rows).await
            });
            let page = read.await?;
            after = last_if_full(&page).map(|last| (last.due_key, last.id));
            let read = own_work(context).list(async move |conn, caller| {
                let page =
                    without_duplicate_minutes(conn, caller, None, page, MinutesOf::Sitting).await?;
                let page = without_covered_reviews(conn, caller, page).await?;
                without_twins(conn, caller, page).await
            });
            let tasks = read.await?.into_iter().filter(|it| is_chased(it, about));
            let wanted = tasks.filter_map(|it| overdue(&it, as_of)).collect();
            create(context, wanted, as_of, tally).await?;
            if after.is_none() {
                break;
            }
        }
    }
    Ok(())
}

/// Whether an overdue task gets a notice.
/// Tasks about papers, repeating duties and access do not, because they have reminders of their own.
/// Minutes do not when only one child is updated, because the sitting may have a task for them.
fn is_chased(task: &Task, about: &TaskFilter) -> bool {
    let is_left_out = [SUBMIT_PAPERS, PROVIDE_PAPERS].contains(&task.code.as_str())
        || matches!(task.cause(), Cause::Period(_))
        || ABOUT_ACCESS.contains(&task.code.as_str())
        || (about.is_of_one_child() && task.code == *MINUTES);
    !is_left_out
}

/// Creates the notices for the reminders that are due.
async fn remind(
    context: &CouncilContext,
    about: &TaskFilter,
    as_of: NaiveDate,
    tally: &mut Tally,
) -> Result<(), ServiceError> {
    let mut after = None;
    loop {
        let about = about.clone();
        let read = context.work().list(async move |conn, caller| {
            task_list_to_remind(conn, &caller.council, &about, as_of, after, PAGE).await
        });
        let page = read.await?;
        after = last_if_full(&page).map(|last| last.id);
        let wanted = page.iter().filter_map(|it| reminder(it, as_of)).collect();
        create(context, wanted, as_of, tally).await?;
        if after.is_none() {
            return Ok(());
        }
    }
}

/// Creates the notices that are due for the tasks of a booking.
pub(super) async fn notify_of_booking(
    context: &CouncilContext,
    id: BookingId,
) -> Result<(), ServiceError> {
    let (today, council) = (context.services.today(), &context.caller.council);
    let read = async |conn: &mut Conn| task_list_of_booking(conn, council, id).await;
    let all = context.services.store.read(read).await?;
    let is_late = |task: &Task| {
        let is_due = task.due_key < today || task.remind_on.is_some_and(|day| day <= today);
        TASKS.contains(&task.kind) && task.status == TaskState::Open && is_due
    };
    if !all.iter().any(is_late) {
        return Ok(());
    }
    let filter = TaskFilter { booking_id: Some(id), ..TaskFilter::default() };
    notify(context, &filter, today).await.map(drop)
}

async fn create(
    context: &CouncilContext,
    wanted: Vec<WantedTask>,
    as_of: NaiveDate,
    tally: &mut Tally,
) -> Result<(), ServiceError> {
    if wanted.is_empty() {
        return Ok(());
    }
    let read = context.work().list(async move |conn, caller| {
        Ok::<_, StoreError>((notices_about(conn, &caller.council, &wanted).await?, wanted))
    });
    let (stored, wanted) = read.await?;
    let mut plan = engine::plan(stored, context.services.now());
    plan.want(&wanted, |_| None);
    tally.settle(context, Lock::Claims(as_of), plan).await
}

fn last_if_full(page: &[Task]) -> Option<&Task> {
    page.last().filter(|_| i64::try_from(page.len()).is_ok_and(|count| count == PAGE))
}
