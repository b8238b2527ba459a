//! Panel members and their terms of office.

pub mod record;
pub mod routes;
pub mod service;
pub mod store;
pub(crate) mod warnings;
