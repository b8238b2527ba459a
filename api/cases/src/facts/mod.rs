//! Derives the facts that rules read, such as the legal status, from a child's records. Start with `child.rs`, which
//! loads the records, and `sheet.rs`, which turns them into facts.
//!
//! A *source* is where records come from: staff, a case system that syncs through the API, or imported files (the
//! yearly SSDA903 return, the lists of Annex A, extracts of the Standard Safeguarding Dataset or SSD). An `Account`
//! holds the facts that one source reports. Staff can also *set a fact by name*, which overrides the records.

pub mod absence;
pub(crate) mod accounts;
mod audited;
pub mod care;
pub mod child;
mod collector;
pub mod complete;
mod confirmed;
mod corrected;
mod coverage;
pub mod extension;
mod gaps;
pub mod impossible;
pub mod kind;
mod listed_events;
mod listed_plans;
pub(crate) mod of_case;
mod of_records;
mod on_demand;
pub mod paper_text;
pub mod past;
mod plans;
pub mod prepared;
mod question;
pub mod record;
pub mod reports;
mod resting;
pub mod sheet;
mod silence;
pub mod stated;
mod states;
pub mod store;
mod store_excerpts;
pub mod store_sources;
pub mod store_stated;
pub(crate) mod user_facts;
pub mod written;
