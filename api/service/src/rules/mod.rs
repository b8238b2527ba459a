//! The versions of the councils' rules: the one in service, the record of earlier ones, and the step from one to the next.

mod dropped;
mod kept;
mod reload;
mod store;
mod store_open;

pub use kept::{council_at, dropped_since_last, record_start};
pub use reload::{ReloadError, Reloads, replace};
