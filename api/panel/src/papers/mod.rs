//! The papers that are submitted for bookings, and their files.
//!
//! A paper's record lists the versions of its file, so scope, history and merges need no separate code for files.
//! A file is uploaded as JSON, which suits generated clients, or as a multipart form, which can be streamed.

mod approval;
mod changed_text;
pub mod content;
pub mod external;
pub mod file_type;
pub mod files;
pub(crate) mod keeping;
pub mod kept;
mod readability;
pub mod record;
pub mod routes;
pub mod routes_external;
pub mod routes_files;
pub mod service;
pub mod store;
mod store_files;
pub(crate) mod views;
pub mod withdrawal;
