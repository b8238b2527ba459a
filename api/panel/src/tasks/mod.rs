//! Open follow-ups of all kinds as one to-do list.

pub mod routes;
pub mod service;
