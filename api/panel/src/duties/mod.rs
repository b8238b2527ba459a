//! The rules about a council as a whole: its repeating duties, and what its own records say about its members and sittings.
//!
//! A duty is an action without a case. It is claimed in `job_runs`, so that two servers create it once.

pub(crate) mod actions;
pub mod done;
pub(crate) mod findings;
mod store;
