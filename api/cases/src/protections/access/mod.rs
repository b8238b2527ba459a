//! Restricted cases, such as those of adopted children and of the children of staff: hidden from everyone without access.

mod effect;
pub mod emergency;
mod readers;
pub mod record;
pub mod routes;
pub mod service;
pub mod store;
mod views;
