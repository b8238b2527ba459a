//! Facts about a case, named as in the council's dictionary.

pub(crate) mod accounts;
pub mod care;
pub mod child;
pub mod complete;
mod confirmed;
mod corrected;
mod coverage;
mod found;
mod gaps;
mod listed_plans;
pub(crate) mod of_case;
mod of_records;
mod on_demand;
mod plans;
pub mod record;
pub mod reports;
pub(crate) mod said;
pub mod service;
pub mod sheet;
mod silence;
pub mod stated;
mod states;
pub mod store;
mod store_excerpts;
pub mod store_sources;
pub mod store_stated;
pub mod written;
