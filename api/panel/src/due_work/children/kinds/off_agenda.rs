//! Tells the team manager, by a task, that a case was taken off the agenda for late papers, while there is still time to ask the chair.
//! The policy's notice is not enough: it is the administrator's task, and reaches the manager only by email.

use permanence_core::contract::code::TEAM_MANAGER;
use permanence_core::contract::code::task::OFF_AGENDA;
use permanence_core::tasks::ComesBack;
use permanence_service::case_people::staff_in_role;

use super::{ChildFile, TaskKind};
use crate::bookings::record::{Booking, BookingStatus};
use crate::tasks::record::{Task, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind = TaskKind { codes: &[OFF_AGENDA], wanted };

fn wanted(file: &ChildFile<'_>, _: &[Task]) -> Vec<WantedTask> {
    // Without a manager the task would fall to the administrator, who has the notice already.
    let has_manager =
        file.case.team.is_some() || !staff_in_role(file.case, TEAM_MANAGER, file.today).is_empty();
    let is_off = |it: &&Booking| it.status == BookingStatus::RemovedFromList;
    let removed = file.bookings.iter().filter(is_off).filter(|_| has_manager && file.is_open());
    removed.filter_map(|it| task(file, it)).collect()
}

fn task(file: &ChildFile<'_>, booking: &Booking) -> Option<WantedTask> {
    let held_on = file.panel.held_on(booking.sitting_id).filter(|on| *on >= file.today)?;
    let text = "The papers were late, so the panel will not hear this case. If it cannot wait, ask the chair to put it back on the agenda. Otherwise complete this task, and the panel administrator finds a later sitting.";
    let draft = Draft::own(OFF_AGENDA, TEAM_MANAGER, held_on)?.saying(text);
    Some(draft.since(held_on, Origin::from(booking), ComesBack::Never))
}
