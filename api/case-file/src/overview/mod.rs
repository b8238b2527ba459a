//! Everything about one child in one response.

pub mod routes;
pub(crate) mod views;
pub(crate) mod views_timeline;
