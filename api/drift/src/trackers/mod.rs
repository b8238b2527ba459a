//! Trackers: lists of children that a council follows, by section.

mod check;
pub mod decisions;
pub mod lists;
pub mod moves;
pub mod routes;
pub mod routes_moves;
pub mod service;
pub mod views;
