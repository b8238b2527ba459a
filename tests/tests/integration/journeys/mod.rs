//! Whole jobs of a user or of another system, through every crate.

mod case_system;
mod front_end;
pub(crate) mod panel;
mod provider;
mod required_records;
