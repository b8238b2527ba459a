//! The statutory rules for every council in England.

pub mod routes;
