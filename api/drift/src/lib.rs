//! Drift: overdue children, exception reports about them, and trackers.

mod caseload;
pub mod exception_reports;
pub mod exceptions;
pub mod trackers;
pub mod weekly;
