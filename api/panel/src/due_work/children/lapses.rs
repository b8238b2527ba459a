//! Cancels the notices that come too late: about a sitting that is over, or about a task that is no longer open or late.

use permanence_core::panel::SITTING_OVER;
use permanence_core::tasks::of_task::outdated;

use super::file::ChildFile;
use crate::bookings::record::BookingStatus;
use crate::tasks::record::{Cause, FollowUpKind, Plan, Task, Verdict};
use crate::tasks::upgraded::is_upgraded;

pub(super) fn follow(file: &ChildFile<'_>, plan: &mut Plan) {
    plan.end_notices();
    plan.judge(|notice, all| {
        outdated(notice, all, file.today)
            .or_else(|| is_too_late(file, notice).then(|| Verdict::cancel(SITTING_OVER)))
    });
}

/// Whether the policy requires this notice because a booking is on the list of a sitting.
pub(super) fn is_about_place(task: &Task) -> bool {
    task.kind == FollowUpKind::Notice && task.cause() == Cause::Booking && !task.is_about_removal()
}

/// Whether a notice is about a hearing that is over.
/// A notice migrated from an older database is not changed, because it may have been sent.
fn is_too_late(file: &ChildFile<'_>, notice: &Task) -> bool {
    let booking = file.booking(notice.booking_id);
    let held_on = notice.sitting_id.and_then(|id| file.panel.held_on(id));
    let is_over = booking.is_some_and(|it| it.status == BookingStatus::Decided)
        || held_on.is_some_and(|on| on < file.today);
    is_over && is_about_place(notice) && !is_upgraded(notice)
}
