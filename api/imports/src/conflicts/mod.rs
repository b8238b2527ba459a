//! Conflicts: values in which a case differs from what a file or a sync last sent, because a user has edited it.

pub mod routes;
mod service;
mod store;
