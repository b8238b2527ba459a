//! Creates tasks for two gaps in imported data: the case system names several social workers for a child, or the new worker's team is not known.

use itertools::Itertools as _;
use permanence_cases::imported::Unsettled;
use permanence_core::contract::code::task::{ALLOCATE_TEAM, SETTLE_WORKER};
use permanence_core::tasks::{A_WEEK, ComesBack};
use permanence_service::rights::Role;

use super::allocation::allocator;
use super::{ChildFile, TaskKind};
use crate::tasks::record::{Task, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind = TaskKind { codes: &[SETTLE_WORKER, ALLOCATE_TEAM], wanted };

fn wanted(file: &ChildFile<'_>, _: &[Task]) -> Vec<WantedTask> {
    let Some(open) = file.unsettled else { return Vec::new() };
    settle_worker(file, open).into_iter().chain(allocate_team(file, open)).collect()
}

fn settle_worker(file: &ChildFile<'_>, open: &Unsettled) -> Option<WantedTask> {
    let rows = open.rows.as_ref()?;
    let name = |id: &String| file.panel.person(id).map_or_else(|| id.clone(), |it| it.name.clone());
    let text = format!(
        "The case system names more than one social worker for this child. {} has the case, and not {}. If that is right, complete this task. If not, change the social worker in the child's details. Then have the wrong allocation ended in the case system.",
        name(&rows.kept),
        rows.workers.iter().filter(|it| **it != rows.kept).map(name).join(" or ")
    );
    let draft =
        Draft::own(SETTLE_WORKER, allocator(file.case), file.today.checked_add_days(A_WEEK)?)?;
    let mut task = draft.saying(text).since(rows.since, Origin::from(file.case), ComesBack::Never);
    task.updates_details = true;
    Some(task)
}

fn allocate_team(file: &ChildFile<'_>, open: &Unsettled) -> Option<WantedTask> {
    let since = open.team_since?;
    let text = "This child has a new social worker whose team is not recorded, so no team manager sees them. Give the case its team.";
    let due_on = file.today.checked_add_days(A_WEEK)?;
    let draft = Draft::own(ALLOCATE_TEAM, Role::HeadOfService.as_str(), due_on)?;
    let draft = draft.saying(text).done_by("updateCase");
    Some(draft.since(since, Origin::from(file.case), ComesBack::UnlessCancelled))
}
