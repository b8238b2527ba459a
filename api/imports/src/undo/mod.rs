//! Undoing an import.

pub mod record;
pub mod routes;
pub(crate) mod service;
pub mod store;
pub(crate) mod work;
