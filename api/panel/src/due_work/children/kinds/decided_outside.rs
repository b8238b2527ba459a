//! Creates the administrator's task to withdraw a booking whose request has since been decided outside panel.

use chrono::NaiveDate;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::contract::code::task::WITHDRAW_DECIDED;
use permanence_core::tasks::{A_WEEK, ComesBack};
use permanence_store::ids::BookingId;

use super::{ChildFile, TaskKind};
use crate::tasks::record::{Task, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind = TaskKind { codes: &[WITHDRAW_DECIDED], wanted };

fn wanted(file: &ChildFile<'_>, _: &[Task]) -> Vec<WantedTask> {
    file.answers.decided_outside.iter().filter_map(|(id, on)| task(file, *id, *on)).collect()
}

fn task(file: &ChildFile<'_>, id: BookingId, decided_on: NaiveDate) -> Option<WantedTask> {
    let booking = file.booking(Some(id))?;
    let due_on = decided_on.checked_add_days(A_WEEK)?.min(file.panel.held_on(booking.sitting_id)?);
    let draft =
        Draft::own(WITHDRAW_DECIDED, PANEL_ADMINISTRATOR, due_on)?.done_by("withdrawBooking");
    let draft = draft.saying("This request was decided outside panel. Withdraw the booking, or cancel this task if the panel is still to hear it.");
    Some(draft.since(decided_on, Origin::from(booking), ComesBack::UnlessCancelled))
}
