//! Everything about one child in one response.

pub mod routes;
pub mod routes_case;
pub(crate) mod views;
mod views_case;
mod views_deadlines;
mod views_moves;
mod views_parts;
mod views_story;
pub(crate) mod views_timeline;
