//! Sittings: the meetings of a panel.

pub(crate) mod calendar;
pub mod changes;
pub mod creation;
pub mod deadlines;
pub(crate) mod dependents;
pub(crate) mod findings;
pub mod free;
pub(crate) mod order;
pub mod page;
pub mod places;
pub(crate) mod ratifications;
pub mod record;
pub mod reinstatement;
pub mod routes;
pub mod routes_changes;
pub mod routes_free;
pub mod service;
pub mod store;
pub mod store_days;
pub mod texts;
pub(crate) mod views;
pub(crate) mod views_agenda;
pub(crate) mod views_creation;
pub(crate) mod views_forms;
pub(crate) mod views_sessions;
pub mod waiting;
