//! Drift: overdue children, exception reports about them, trackers, and what another policy would find.

pub mod comparisons;
pub mod exception_reports;
pub mod findings;
pub mod steps;
pub mod trackers;
pub mod weekly;
