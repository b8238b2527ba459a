//! Works out which operations a response offers the caller in its field `operations`, so that a client shows only those that can succeed.
//!
//! A record's view checks the state of the record.
//! These modules add the checks that need the caller's posts, other records or the policy.
//! They have no rules of their own: they load the records once, and call the same check that each operation uses.

pub mod bookings;
pub mod decisions;
pub(crate) mod forms;
pub(crate) mod minutes;
pub(crate) mod schemas;
pub mod tasks;
pub(crate) mod views;
pub(crate) mod views_urgent;

use permanence_service::ServiceError;

pub(crate) type Check = Result<(), ServiceError>;

/// Operations, each with the result of a check. The first error of an operation is its reason.
pub(crate) type Checks = Vec<(&'static str, Check)>;

/// Passes if any of the checks passes, or if there are none. Otherwise returns the first error.
pub fn any_of(checks: impl IntoIterator<Item = Check>) -> Check {
    checks
        .into_iter()
        .reduce(|first, next| first.or_else(|error| next.or(Err(error))))
        .unwrap_or(Ok(()))
}
