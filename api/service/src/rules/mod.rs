//! The versions of the councils' rules: the one in service, the record of earlier ones, and the step from one to the next.
//!
//! Each request and job gets the latest councils with their own caches when it begins, so its rules never change and it cannot
//! fill a newer cache. A rulebook is stored under its digest before it is used, because decisions outlive the file.

mod dropped;
mod kept;
mod reload;
mod store;
mod store_open;

pub use kept::{council_at, dropped_since_last, record_start};
pub use reload::{ReloadError, Reloads, replace};
