//! Reads the audit trail, and records the requests that change nothing.

pub mod access;
pub mod kinds;
pub mod service;
mod store_requests;
