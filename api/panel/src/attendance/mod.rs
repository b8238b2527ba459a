//! Attendance at sittings, and quorum.

mod chair;
mod correction;
pub(crate) mod earlier;
pub mod quorum;
pub mod record;
pub mod routes;
pub(crate) mod saving;
pub mod scope;
pub mod service;
pub mod store;
pub(crate) mod terms;
pub(crate) mod ticked;
pub(crate) mod typed_names;
pub(crate) mod views;
pub(crate) mod workers;
