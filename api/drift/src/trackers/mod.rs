//! Trackers: lists of children that a council follows, by section.

mod check;
pub mod lists;
pub mod moves;
pub mod record;
pub mod routes;
pub mod routes_moves;
pub mod service;
pub mod store;
pub mod views;
