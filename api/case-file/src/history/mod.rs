//! The history of a case: its changes, its state at any time, and its timeline.

pub mod readable;
pub mod record;
mod requests;
pub mod routes;
pub mod routes_sittings;
pub mod service;
pub mod store;
