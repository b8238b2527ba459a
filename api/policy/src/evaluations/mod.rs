//! Stateless policy questions.

pub mod routes;
pub mod service;
