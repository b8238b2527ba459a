//! The restriction, access, exclusions and holds of each child. They are also in the destruction log, so that a restore does not lift them.
//!
//! A line has the whole state, with the position of its last change in the audit log. Positions are never used again, so the
//! higher one says whether the line or the database is newer.

pub mod access;
pub mod holds;
pub mod lost;
pub mod record;
pub mod service;
mod store;
