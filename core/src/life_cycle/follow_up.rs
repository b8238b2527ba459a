//! The life cycle of a follow-up: open until it is completed or no longer needed.

use super::{LifeCycle, Row};

pub use crate::panel::FollowUpState;

/// What can happen to a follow-up.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum FollowUpMove {
    /// Its text or details are changed.
    Edit,
    /// It is done, or sent.
    Complete,
    /// What it belongs to no longer applies.
    Cancel,
    /// It was completed or cancelled by mistake.
    Reopen,
}

impl LifeCycle for FollowUpState {
    type Move = FollowUpMove;

    const FIRST: Self = Self::Open;

    const TABLE: &'static [Row<Self>] = &[
        (FollowUpMove::Edit, &[Self::Open], Self::Open),
        (FollowUpMove::Complete, &[Self::Open], Self::Completed),
        (FollowUpMove::Cancel, &[Self::Open], Self::Cancelled),
        (FollowUpMove::Reopen, &[Self::Completed, Self::Cancelled], Self::Open),
    ];
}
