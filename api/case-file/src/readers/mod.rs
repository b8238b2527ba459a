//! Who read or changed a child's records, and who was refused.

pub mod routes;
mod service;
