//! Runs the checks of operations before there is a request, so that a record offers only those that can work.
//!
//! A view checks the state of its record. These modules add the checks that need the caller's posts, other records or the policy.
//! They have no rules of their own: they load the panel's file once, and call the check of each operation on it.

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

/// Passes if one of several requests would, or there are none. Otherwise it has the error of the first.
pub fn any_of(checks: impl IntoIterator<Item = Check>) -> Check {
    checks
        .into_iter()
        .reduce(|first, next| first.or_else(|error| next.or(Err(error))))
        .unwrap_or(Ok(()))
}
