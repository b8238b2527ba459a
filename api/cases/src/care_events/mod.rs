//! Care events: dated events in a child's care history.

mod check;
mod days;
pub mod routes;
pub mod service;
mod unusual;
pub mod views;
pub mod views_details;

pub use crate::care_history::{history, kinds, origin, record, remarks, repeats, store, values};
