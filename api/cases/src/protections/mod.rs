//! The protections of each child: the restriction, access, exclusions and holds.
//!
//! They are also written to the destruction log, a file outside the database, so that restoring a backup does not lift
//! them. Each line of that log has a child's complete protections, and the audit position of their last change.
//! Positions are never reused, so comparing them shows whether the line or the database is newer.

pub mod access;
pub mod causes;
pub mod change;
pub mod holds;
pub mod lost;
pub mod record;
pub mod returned;
pub mod service;
pub(crate) mod store;
pub mod store_causes;
