//! The steps to adoption or another order, in the formats of national data sets.

pub mod routes;
pub mod steps;
