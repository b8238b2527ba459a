//! Reads the audit log, and records the requests that change nothing.

pub mod access;
pub mod changed;
pub mod checkpoint;
pub mod kinds;
pub mod seal;
pub mod service;
mod store_requests;
