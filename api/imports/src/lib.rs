//! Brings a council's data into the service: imports of files (upload, queue, processing, report and undo), and the sync from a case system.

mod carers;
pub mod conflicts;
pub(crate) mod content;
mod edits;
pub mod feed;
pub mod folders;
mod handover;
pub mod latest;
pub(crate) mod progress;
pub(crate) mod queue;
pub mod record;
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
