//! The work of frequent requests on PostgreSQL has a fixed limit, and does not grow with the council.

mod calendar;
mod growth;
pub mod meter;
mod requests;
