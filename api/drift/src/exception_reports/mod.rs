//! Exception reports on overdue children, with their signatures.

pub mod record;
pub mod routes;
pub mod service;
pub mod sign_off;
mod signers;
pub mod store;
pub mod views;
mod withdrawal;
