//! The life cycle of a decision: in force until it is withdrawn.

use super::{LifeCycle, Row};

pub use crate::panel::DecisionStatus as DecisionState;

/// What can happen to a decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum DecisionMove {
    /// The panel ratifies or refuses it, or this is undone.
    Ratify,
    /// It is withdrawn. A correction withdraws it and records another one.
    Withdraw,
}

impl LifeCycle for DecisionState {
    type Move = DecisionMove;

    const FIRST: Self = Self::InForce;

    const TABLE: &'static [Row<Self>] = &[
        (DecisionMove::Ratify, &[Self::InForce], Self::InForce),
        (DecisionMove::Withdraw, &[Self::InForce], Self::Withdrawn),
    ];
}
