//! Verifies a council's audit log: its chain, checkpoints that were kept elsewhere, and the records against their last events.
//!
//! A record and its event are compared as the same Rust type, so both get the same defaults for newer fields. Nothing is
//! locked: a record that changes meanwhile is left to the next run.

mod attendance;
mod links;
pub mod record;
mod records;
pub mod routes;
pub mod service;
mod store;
