//! The periodic reports that a policy requires: their definitions, and their figures for any past period.

pub mod activity;
mod arrangements;
pub mod by_policy;
pub mod calculation;
pub mod figures;
mod measures;
pub(crate) mod page;
mod reasons;
pub mod records;
pub mod routes;
pub mod routes_figures;
mod routes_period;
pub mod service;
pub mod store;
mod table;
pub(crate) mod views;
mod written;
