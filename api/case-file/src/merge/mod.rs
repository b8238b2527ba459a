//! Merging two cases of one child, and undoing it.
//!
//! A moved record has an event in both logs, and the duplicate lists the moved records for the undo. A row in `external_refs`
//! links it to the remaining case, so that both are hidden together.

mod choice;
pub(crate) mod details;
mod moves;
mod parting;
mod protection;
pub mod record;
pub mod routes;
pub mod service;
mod store;
