//! The audit trail: every change and every read, in a separate hash chain for each council.

pub(crate) mod access;
pub mod kinds;
pub(crate) mod routes;
pub mod service;
mod store_requests;

pub(crate) use permanence_store::audit::recovery as store_recovery;
pub use permanence_store::audit::{self as store, imports as store_imports, read_journal, record};
