//! Legal advice on bookings. Its text is legally privileged.

pub mod record;
pub mod routes;
pub mod service;
pub mod store;
