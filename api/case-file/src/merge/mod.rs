//! Merging two cases of one child, and undoing it.
//!
//! A record stays with the duplicate if the remaining case has the same one:
//! - a care event with the same source key, or the same external id, kind and day;
//! - from the same kind of source, an episode or review of the same day, or another event with the same content;
//! - a fact or a list of the same name, a booking for the same sitting and request, an entry on the same tracker, or
//!   the same automatic task.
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
pub(crate) mod undo;
