//! Open follow-ups of all kinds as one to-do list.

pub mod routes;
pub mod routes_completion;
pub mod service;
pub mod titles;
mod views;
mod views_filing;
mod views_schema;
