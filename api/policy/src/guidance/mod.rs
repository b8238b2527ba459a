//! Guidance for people, from the text clauses of a policy.

pub mod routes;
pub mod service;
