//! Papers submitted for bookings.

pub mod content;
pub mod external;
pub mod file_type;
pub mod files;
pub mod record;
pub mod routes;
pub mod routes_external;
pub mod routes_files;
pub mod service;
pub mod store;
mod store_files;
pub(crate) mod views;
pub mod withdrawal;
