//! Drift: overdue children, exception reports about them, trackers, and what another policy would find.
//!
//! *Drift* is the field's word for delay in finding a child a permanent home. Start with `weekly`, which evaluates each
//! child; `findings` lists the same results finding by finding, and `steps` says what to do about them.

pub mod comparisons;
pub mod exception_reports;
pub mod findings;
pub mod steps;
pub mod trackers;
pub mod weekly;
