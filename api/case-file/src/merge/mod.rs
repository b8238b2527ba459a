//! Merging two cases of one child, and undoing it.

mod choice;
pub(crate) mod details;
mod moves;
mod parting;
mod protection;
pub mod record;
pub mod routes;
pub mod service;
mod store;
