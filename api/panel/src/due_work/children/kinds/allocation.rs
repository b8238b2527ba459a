//! Creates the task to allocate a social worker: when the child's worker has left or is unknown, or when a task waits for a worker and the case has none.

use permanence_cases::record::Case;
use permanence_core::contract::code::task::{ALLOCATE_WORKER, SUBMIT_PAPERS};
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, TEAM_MANAGER};
use permanence_core::tasks::{A_WEEK, ComesBack};
use permanence_service::fact_sheet::local_day;

use super::{ChildFile, TaskKind};
use crate::tasks::own::is_own;
use crate::tasks::record::{FollowUpKind, Task, WantedTask, is_for_worker};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind = TaskKind {
    codes: &[ALLOCATE_WORKER],
    wanted: |file, tasks| Vec::from_iter(wanted(file, tasks)),
};

fn wanted(file: &ChildFile<'_>, tasks: &[Task]) -> Option<WantedTask> {
    let case = file.case;
    let has_left = file.panel.has_lost_worker(case, file.today);
    let waits = |task: &Task| {
        task.is_open()
            && task.kind != FollowUpKind::Notice
            && (task.assignee_id.is_none() || is_own(task))
            && is_for_worker(task)
            && task.code != *SUBMIT_PAPERS
    };
    // Imported files often name no worker at all, so a missing worker alone creates no task.
    let is_unknown =
        file.unsettled.is_some_and(|it| it.has_unknown_worker) && file.worker().is_none();
    let is_needed =
        has_left || is_unknown || (case.social_worker.is_none() && tasks.iter().any(waits));
    if !file.is_open() || !is_needed {
        return None;
    }
    let draft = Draft::own(ALLOCATE_WORKER, allocator(case), file.today.checked_add_days(A_WEEK)?)?;
    let on = local_day(case.updated_at);
    Some(draft.done_by("updateCase").since(on, Origin::from(case), ComesBack::AfterAWeek))
}

/// The role that chooses a child's worker. A team manager sees only the cases of their teams.
pub(super) const fn allocator(case: &Case) -> &'static str {
    if case.team.is_some() { TEAM_MANAGER } else { PANEL_ADMINISTRATOR }
}
