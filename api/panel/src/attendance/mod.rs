//! Attendance at sittings, and quorum.

pub(crate) mod apologies;
mod chair;
mod correction;
mod draft;
pub(crate) mod earlier;
pub mod quorum;
pub mod record;
pub mod routes;
mod routes_apologies;
pub(crate) mod saving;
pub mod scope;
pub mod service;
pub mod store;
pub(crate) mod terms;
pub(crate) mod ticked;
pub(crate) mod typed_names;
pub(crate) mod views;
mod warnings;
pub(crate) mod workers;
