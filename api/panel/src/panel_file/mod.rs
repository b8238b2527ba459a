//! `PanelFile`: a snapshot in memory of the panel's records for some cases or sittings.
//! It is loaded once, so that the code for tasks, mail and permissions can then decide without IO.
//!
//! The snapshot ignores the caller's scope: it includes hidden cases and sealed records.
//! Never put one of its records into a response.

pub(crate) mod record;
pub(crate) mod store;
