//! The tasks and notices that the policy requires because a booking is on a sitting.

use super::{Cause, Plan, Verdict, WantedTask};
use crate::ids::Ids;
use crate::panel::Task;
use crate::panel::{Booking, FollowUpKind, Notice};

/// The notices that are due for a booking.
pub fn notices<I: Ids>(
    booking: &Booking<I>,
    due: impl IntoIterator<Item = Notice>,
) -> Vec<WantedTask<I>> {
    let wanted = |notice: Notice| WantedTask {
        responsible_role: notice.to,
        due_on: notice.due_on,
        clauses: notice.clauses,
        details: notice.details.into(),
        ..WantedTask::new(FollowUpKind::Notice, notice.code).of_booking(booking)
    };
    due.into_iter().map(wanted).collect()
}

/// Cancels the notices about a booking on a sitting that it leaves, or whose day changes.
pub fn leave_sitting<I: Ids>(plan: &mut Plan<I>, booking: &Booking<I>, because: &str) {
    plan.judge(|task, _| {
        let is_about_place = task.kind == FollowUpKind::Notice
            && task.decision_id.is_none()
            && (task.booking_id, task.sitting_id) == (Some(booking.id), Some(booking.sitting_id));
        is_about_place.then(|| Verdict::cancel(because))
    });
}

/// Replaces the booking's dated tasks from the policy with those that the policy requires for its present sitting.
pub fn follow_place<I: Ids>(plan: &mut Plan<I>, mut asked: Vec<WantedTask<I>>, because: &str) {
    asked.retain(|it| it.due_on.is_some());
    plan.want(&asked, |task| is_dated_by_policy(task).then(|| Verdict::cancel(because)));
}

fn is_dated_by_policy<I: Ids>(task: &Task<I>) -> bool {
    task.cause() == Cause::Booking
        && task.kind != FollowUpKind::Notice
        && task.due_on.is_some()
        && task.details.due_set_by.is_none()
}
