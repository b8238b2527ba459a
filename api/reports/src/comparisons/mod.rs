//! Comparisons of two policies on the same facts or on all cases.

pub mod routes;
pub mod service;
pub(crate) mod views;
