//! Imports of returns and lists: upload, queue, processing, report and undo; and the sync of whole histories.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

pub mod conflicts;
pub(crate) mod content;
mod edits;
pub mod folders;
pub mod latest;
pub(crate) mod progress;
pub(crate) mod queue;
pub mod record;
pub mod released;
pub mod report;
pub mod routes;
pub(crate) mod routes_form;
pub mod service;
mod staff;
pub mod store;
pub mod store_chunks;
pub mod store_issues;
pub mod store_work;
pub mod summary;
pub mod sync;
pub mod tables;
pub mod undo;
pub(crate) mod views;
pub(crate) mod views_issues;
pub mod work;
