//! Everything about one child in one response.

pub mod routes;
pub(crate) mod views;
mod views_parts;
pub(crate) mod views_timeline;
