//! Overdue children, and the due dates of a case.

pub mod listing;
pub mod routes;
mod routes_summary;
pub mod service;
mod set_aside;
pub mod store;
mod store_set_aside;
mod views_set_aside;
