//! The clauses of a policy.

pub mod routes;
