//! The tasks that the council's rules require because of an event in a child's records, and not because of a booking or decision.
//! A rule names that event as its `occasion`. `answers.rs` asks the policy for these tasks; this file drops the duplicates.

use permanence_core::tasks::Closer;

use super::{ChildFile, TaskKind};
use crate::tasks::record::{Cause, Task, TaskState, WantedTask};

pub(super) const KIND: TaskKind = TaskKind { codes: &[], wanted };

fn wanted(file: &ChildFile<'_>, tasks: &[Task]) -> Vec<WantedTask> {
    let asked = file.answers.occasions.iter();
    asked.filter(|it| !tasks.iter().any(|task| is_required_by_panel(task, it))).cloned().collect()
}

/// Whether a booking or a decision already has the same task for this occasion.
fn is_required_by_panel(known: &Task, wanted: &WantedTask) -> bool {
    let was_cancelled = known.status == TaskState::Cancelled
        && known.closer() == Some(Closer::User)
        && Some(known.changed_on()) >= wanted.occasion_on;
    (known.kind, &known.code) == (wanted.kind, &wanted.code)
        && !matches!(known.cause(), Cause::Condition(_))
        && (known.is_open() || known.completed_on >= wanted.occasion_on || was_cancelled)
}
