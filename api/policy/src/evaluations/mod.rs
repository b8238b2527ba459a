//! Questions to a council's rules with facts from the request. Nothing is stored, and no case is needed.

pub mod routes;
pub mod service;
