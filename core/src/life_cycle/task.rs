//! The life cycle of a task: open until it is completed or no longer needed.

use super::{LifeCycle, Row};

pub use crate::panel::TaskState;

/// What can happen to a task.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum TaskMove {
    /// Its text or details are changed.
    Edit,
    /// It is done, or sent.
    Complete,
    /// The booking or decision that it belongs to no longer needs it.
    Cancel,
    /// It was completed or cancelled by mistake.
    Reopen,
}

impl LifeCycle for TaskState {
    type Move = TaskMove;

    const FIRST: Self = Self::Open;

    const TABLE: &'static [Row<Self>] = &[
        (TaskMove::Edit, &[Self::Open], Self::Open),
        (TaskMove::Complete, &[Self::Open], Self::Completed),
        (TaskMove::Cancel, &[Self::Open], Self::Cancelled),
        (TaskMove::Reopen, &[Self::Completed, Self::Cancelled], Self::Open),
    ];
}
