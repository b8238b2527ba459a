//! Drift: overdue children, exception reports about them, trackers, and what another policy would find.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

pub mod comparisons;
pub mod exception_reports;
pub mod exceptions;
mod released;
pub mod steps;
pub mod trackers;
pub mod weekly;
