//! The posts of a council's policy: who holds them, what is recorded on their behalf, and what their holders may read.

pub(crate) mod approver;
pub(crate) mod chair;
pub(crate) mod holders;
pub mod privilege;
pub mod record;
pub mod service;
pub mod views;
