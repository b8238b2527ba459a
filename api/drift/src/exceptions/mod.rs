//! Overdue children, and the due dates of a case.

pub mod listing;
pub mod routes;
pub mod service;
pub mod store;
mod views_set_aside;
