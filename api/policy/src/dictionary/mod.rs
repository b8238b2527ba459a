//! A council's code lists and facts, with their labels.

mod assessments;
pub mod routes;
mod server_codes;
