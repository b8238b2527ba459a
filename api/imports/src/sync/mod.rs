//! The sync: another system says "this is all that I hold on these children", and the records follow it.
//!
//! It is an import without a queue, so that the caller gets each result at once. Each case notes the last values sent, so a
//! sync reads no audit log. The day is stored with the external id, so an unchanged child adds nothing to the feed.

pub(crate) mod cells;
pub(crate) mod record;
pub mod routes;
mod routes_reading;
mod run;
mod service;
pub(crate) mod store;
mod unchanged;
mod views;
