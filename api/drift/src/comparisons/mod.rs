//! Comparisons of two policies on the same facts or on all cases, and of a draft with the active rules.

pub mod changes;
mod draft;
pub mod routes;
pub mod service;
pub mod views;
mod views_draft;
