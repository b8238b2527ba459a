//! Manages the versions of the councils' rules: reloads them while the server runs, and stores each version that was in service.
//!
//! Each request and job takes the latest councils with their caches when it begins, so its rules never change halfway. A rulebook
//! is stored under its digest before it is used, because decisions refer to it long after the file is replaced.

mod dropped;
mod kept;
mod reload;
mod store;
mod store_open;

pub use kept::{council_at, dropped_since_last, record_start};
pub use reload::{ReloadError, Reloads, replace};
