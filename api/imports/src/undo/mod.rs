//! Undoing an import: `service` checks and queues the request, and `work` restores the records in the background.

pub mod record;
pub mod routes;
pub(crate) mod service;
pub mod store;
pub(crate) mod views;
pub(crate) mod work;
