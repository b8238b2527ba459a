//! The kinds of task that follow from a child's records. Each is a pure function from the child's file to the tasks that are
//! wanted. `CONTRIBUTING.md` says how to add one.

mod access;
mod allocation;
mod carers_left;
mod carers_staff;
mod decided_outside;
mod emergency;
mod handover;
mod next_step;
mod occasions;
mod off_agenda;
mod oversight;
mod papers;
mod recall;
mod sealing;
pub(super) mod signatures;

use permanence_core::tasks::ComesBack;

use super::file::ChildFile;
use crate::tasks::record::{ABOUT_ACCESS, Cause, Task, WantedTask};

/// All kinds, in the order in which they are planned. Each sees the tasks that the earlier kinds have planned.
/// The kinds about access look at all open tasks, so they stay last.
pub(super) const KINDS: &[TaskKind] = &[
    occasions::KIND,
    sealing::KIND,
    recall::KIND,
    next_step::KIND,
    decided_outside::KIND,
    carers_left::KIND,
    papers::KIND,
    off_agenda::KIND,
    signatures::KIND,
    carers_staff::KIND,
    allocation::KIND,
    handover::KIND,
    oversight::KIND,
    access::KIND,
];

/// One kind of task, with the function that says which such tasks a child should have.
pub(super) struct TaskKind {
    /// The codes of this kind's tasks; empty if the policy chooses them.
    /// An open task with one of these codes is cancelled once the kind stops wanting it.
    codes: &'static [&'static str],
    pub(super) wanted: fn(&ChildFile<'_>, &[Task]) -> Vec<WantedTask>,
}

impl TaskKind {
    /// Whether a stored task is of this kind.
    pub(super) fn owns(&self, task: &Task) -> bool {
        // A task that a rule created is not the server's own, even if it has the same code.
        let is_of_rule = task.booking_id.is_none() && !task.clauses.is_empty();
        let has = |kind: &Self| !is_of_rule && kind.codes.contains(&task.code.as_str());
        matches!(task.cause(), Cause::Condition(_))
            && if self.codes.is_empty() { !KINDS.iter().any(has) } else { has(self) }
    }

    pub(super) fn is_about_access(&self) -> bool {
        self.codes.iter().any(|code| ABOUT_ACCESS.contains(code))
    }
}

/// Whether a task depends on the roles in which people have worked.
pub(super) fn depends_on_users(wanted: &WantedTask) -> bool {
    ABOUT_ACCESS.contains(&wanted.code.as_str()) && wanted.returns == ComesBack::AfterAWeek
}
