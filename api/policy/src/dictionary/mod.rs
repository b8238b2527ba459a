//! A council's code lists and facts, with their labels.

pub mod routes;
mod server_codes;
