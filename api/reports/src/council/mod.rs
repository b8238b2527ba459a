//! The periodic reports that a policy requires: their definitions, and their figures for any past period.

mod activity;
mod arrangements;
mod by_policy;
pub mod calculation;
pub mod figures;
mod measures;
pub(crate) mod page;
mod reasons;
mod records;
mod results;
pub mod routes;
pub mod routes_figures;
mod routes_period;
pub mod service;
pub mod store;
mod table;
mod totals;
pub(crate) mod views;
mod written;
