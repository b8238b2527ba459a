//! The audit trail: every change and every read, in a separate hash chain for each council.

pub(crate) mod access;
mod journal_file;
pub mod kinds;
pub mod read_journal;
pub mod record;
pub(crate) mod routes;
pub mod service;
pub mod store;
pub(crate) mod store_chain;
pub mod store_imports;
pub(crate) mod store_journals;
pub(crate) mod store_read;
pub(crate) mod store_recovery;
mod store_requests;
pub(crate) mod store_rows;
