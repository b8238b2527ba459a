//! Creates the notices about other tasks: that a task is overdue, or that its reminder date has come. Each date gets one notice.

use chrono::NaiveDate;

use super::{Cause, Verdict, WantedTask};
use crate::code::Code;
use crate::ids::Ids;
use crate::panel::FollowUpKind;
use crate::panel::Task;

/// The code of the notice that a task is overdue.
pub const OVERDUE: &str = "overdue";

/// The code of the reminder on a date that a user has set.
pub const REMINDER: &str = "follow_up_reminder";

/// A notice about a task, for its role and its assignee.
pub fn notice<I: Ids>(task: &Task<I>, code: Code, due_on: NaiveDate) -> WantedTask<I> {
    let notice = WantedTask {
        responsible_role: task.responsible_role.clone(),
        assignee_id: task.assignee_id,
        due_on: Some(due_on),
        clauses: task.clauses.clone(),
        ..WantedTask::new(FollowUpKind::Notice, code).beside(task)
    };
    notice.with(|about| {
        about.follow_up_id = Some(task.id);
        about.kind = Some(task.kind);
        about.code = Some(task.code.clone());
        about.due_on = task.due_on;
        about.show_null("dueOn");
    })
}

/// The notice that an open task is overdue on a day.
pub fn overdue<I: Ids>(task: &Task<I>, as_of: NaiveDate) -> Option<WantedTask<I>> {
    let late_from = task.due_on?.succ_opt().filter(|on| task.is_open() && *on <= as_of)?;
    Some(notice(task, Code::new(OVERDUE).ok()?, late_from))
}

/// The reminder of an open task, once its day has come.
pub fn reminder<I: Ids>(task: &Task<I>, as_of: NaiveDate) -> Option<WantedTask<I>> {
    let on = task.remind_on.filter(|on| task.is_open() && *on <= as_of)?;
    Some(notice(task, Code::new(REMINDER).ok()?, on))
}

/// Cancels a notice that a task is overdue, if that task has since got a later date.
pub fn outdated<I: Ids>(notice: &Task<I>, all: &[Task<I>], today: NaiveDate) -> Option<Verdict<I>> {
    let task = all.iter().find(|it| notice.cause() == Cause::Task(it.id))?;
    let has_moved = task.due_key >= today && notice.details.due_on != task.due_on;
    (notice.code == *OVERDUE && task.is_open() && has_moved)
        .then(|| Verdict::cancel("due_date_moved"))
}
