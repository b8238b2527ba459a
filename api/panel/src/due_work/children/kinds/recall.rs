//! Creates a notice that an item will not be heard at a sitting after all, for each role that was told that it would be.

use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::contract::code::task::{ITEM_TAKEN_OFF, SITTING_CANCELLED};
use permanence_core::tasks::ComesBack;
use permanence_service::fact_sheet::local_day;
use serde_json::json;

use super::{ChildFile, TaskKind};
use crate::bookings::record::BookingStatus;
use crate::due_work::children::lapses::is_about_place;
use crate::sittings::record::SittingStatus;
use crate::tasks::record::{Task, TaskState, WantedTask};
use crate::tasks::service::{Origin, notice};

pub(super) const KIND: TaskKind = TaskKind { codes: &[SITTING_CANCELLED, ITEM_TAKEN_OFF], wanted };

fn wanted(file: &ChildFile<'_>, tasks: &[Task]) -> Vec<WantedTask> {
    let sent = tasks.iter().filter(|it| it.status == TaskState::Completed && is_about_place(it));
    let each = sent.unique_by(|it| (it.booking_id, it.sitting_id, it.responsible_role.clone()));
    each.filter_map(|sent| recall(file, sent)).collect()
}

fn recall(file: &ChildFile<'_>, sent: &Task) -> Option<WantedTask> {
    let booking = file.booking(sent.booking_id).filter(|it| !file.has_ended(it))?;
    let sitting = file.panel.sittings.get(&sent.sitting_id?)?;
    let has_left = booking.sitting_id != sitting.id
        || matches!(booking.status, BookingStatus::Deferred | BookingStatus::Withdrawn);
    let code = match sitting.status {
        _ if !has_left || sitting.held_on < file.today => return None,
        SittingStatus::Cancelled => SITTING_CANCELLED,
        SittingStatus::Scheduled => ITEM_TAKEN_OFF,
        SittingStatus::Held | SittingStatus::Skipped => return None,
    };
    let (to, due_on) = (sent.responsible_role.clone(), Some(local_day(booking.updated_at)));
    let about = json!({ "heldOn": sitting.held_on });
    let draft = notice(Code::new(code).ok()?, to, due_on, Vec::new(), about);
    Some(draft.since(sitting.held_on, Origin::from(sent), ComesBack::Never))
}
