//! The sync: a case system sends all that it holds on some children as JSON, and their records are updated to match.
//!
//! It follows the rules of an import, but has no queue, so the response has each child's result.
//! `routes_reading` parses the request, `work::synced` compares each child with its case, and `service` stores the changes.
//!
//! Each case keeps the values that were last sent, to tell a user's edits from the system's changes.
//! The day of the last sync is stored beside the external id, not in the case, so an unchanged child causes no event in the feed.

pub(crate) mod cells;
pub(crate) mod record;
pub mod routes;
mod routes_reading;
mod run;
mod service;
pub(crate) mod store;
mod unchanged;
mod views;
