//! Ending a council's data feed: its SSD extracts and its syncs.

pub mod routes;
pub(crate) mod service;
