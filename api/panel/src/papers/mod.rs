//! Papers submitted for bookings.
//!
//! A paper lists the versions of its file, so scope, history and merges need no code for files. An upload is JSON for generated
//! clients, or a form, which can be streamed.

mod approval;
mod changed_text;
pub mod content;
pub mod external;
pub mod file_type;
pub mod files;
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
