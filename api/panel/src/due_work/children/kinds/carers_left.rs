//! Creates the social worker's task to check a booking about carers whom the child has since left.
//! They withdraw the booking, or confirm that the panel should still hear it.

use chrono::NaiveDate;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::contract::code::task::CHECK_BOOKING;
use permanence_core::tasks::{A_WEEK, ComesBack};
use permanence_store::ids::BookingId;

use super::{ChildFile, TaskKind};
use crate::bookings::carers_left::warning;
use crate::tasks::record::{Task, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind = TaskKind { codes: &[CHECK_BOOKING], wanted };

fn wanted(file: &ChildFile<'_>, _: &[Task]) -> Vec<WantedTask> {
    file.answers.carers_left.iter().filter_map(|(id, on)| task(file, *id, *on)).collect()
}

fn task(file: &ChildFile<'_>, id: BookingId, left_on: NaiveDate) -> Option<WantedTask> {
    let booking = file.booking(Some(id))?;
    // The due date counts from today, because an import can report a move long after it happened.
    let due_on = file.today.checked_add_days(A_WEEK)?.min(file.panel.held_on(booking.sitting_id)?);
    let text = format!(
        "{} Withdraw the booking. If the panel should still hear it, complete this task instead.",
        warning(left_on)
    );
    let draft = Draft::own(CHECK_BOOKING, SOCIAL_WORKER, due_on)?.saying(text);
    Some(draft.since(left_on, Origin::from(booking), ComesBack::Never))
}
