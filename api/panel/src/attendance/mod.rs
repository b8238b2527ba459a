//! Attendance at sittings, and quorum.

mod chair;
mod correction;
pub(crate) mod earlier;
pub mod quorum;
pub mod record;
pub mod routes;
pub mod scope;
pub mod service;
pub mod store;
pub(crate) mod terms;
mod ticked;
pub(crate) mod views;
