//! The weekly list: one row for each child who needs attention, and the lists beside it.
//!
//! A *reason* says why a child is on a list, and a *matter* is its subject, such as the statutory review. A reason is
//! an overdue *duty* of the law or the policy, a *warning* that the child has waited too long, or a *question* about
//! records that look wrong.
//!
//! `outlook.rs` evaluates the rules, `caseload/` caches the results, `lists.rs` sorts them into lists, and `page/`,
//! `sheet.rs` and the views present them.
//!
//! "Due soon" evaluates today's facts for a later day, so it works for every rule. Last week's list is computed from
//! the audit log, so it needs no job on that day.

mod agreed;
pub(crate) mod caseload;
pub mod changes;
mod download;
mod earlier;
mod families;
mod filters;
mod gravity;
mod kinds;
pub mod lists;
mod meeting;
mod missing;
pub mod notes;
pub(crate) mod outlook;
mod own_work;
pub mod page;
pub mod picture;
mod refused;
pub mod routes;
mod routes_figures;
mod routes_filters;
mod routes_forms;
pub mod service;
pub mod sheet;
pub mod snapshot;
pub(crate) mod sources;
mod steps;
pub(crate) mod store;
mod store_refused;
mod tracked;
pub(crate) mod unchecked;
mod undated;
pub mod views;
mod views_answer;
pub mod views_child;
mod views_figures;
pub(crate) mod views_summary;
pub mod views_unchecked;
pub mod words;
