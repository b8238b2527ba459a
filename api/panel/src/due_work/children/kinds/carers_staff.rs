//! Creates a task when a child's move has ended the access of staff who work for the carers, such as a supervising social worker.
//! If the case still names them, the child's social worker is asked once whether they need access.

use chrono::NaiveDate;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::contract::code::task::CHECK_CARERS_STAFF;
use permanence_core::tasks::{A_WEEK, ComesBack};
use permanence_core::weekly::long_date;
use permanence_service::case_people::CasePerson;
use permanence_service::codes::label;

use super::{ChildFile, TaskKind};
use crate::tasks::record::{Task, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind = TaskKind { codes: &[CHECK_CARERS_STAFF], wanted };

fn wanted(file: &ChildFile<'_>, _: &[Task]) -> Vec<WantedTask> {
    let latest = file.left_by_move.iter().max_by_key(|(_, moved_on)| *moved_on);
    latest.and_then(|(person, moved_on)| task(file, person, *moved_on)).into_iter().collect()
}

fn task(file: &ChildFile<'_>, person: &CasePerson, moved_on: NaiveDate) -> Option<WantedTask> {
    let text = format!(
        "The {} lost access to this case when the child moved on {}, but is still among its people. If they work with the new carers, set their first day on the case to that day. If not, complete this task.",
        label(file.policy, person.role.as_str()).to_lowercase(),
        long_date(moved_on)
    );
    let draft =
        Draft::own(CHECK_CARERS_STAFF, SOCIAL_WORKER, file.today.checked_add_days(A_WEEK)?)?;
    let mut task = draft.saying(text).done_by("updateCase").since(
        moved_on,
        Origin::from(file.case),
        ComesBack::Never,
    );
    task.since = Some(moved_on);
    Some(task)
}
