//! Cases of children: the case record, care events, facts and access.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

pub mod assessment;
pub mod care_events;
mod care_history;
pub mod closure;
mod confirmations;
pub mod disposed;
pub mod external;
pub mod facts;
pub mod imported;
pub mod last_sent;
pub mod merged;
pub mod offers;
pub mod owners;
pub mod posts;
pub mod protections;
pub mod record;
mod references;
pub mod released;
pub mod retention;
pub mod routes;
pub mod routes_closure;
pub mod routes_confirmations;
pub mod routes_external;
mod routes_path;
pub mod routes_search;
pub mod service;
pub mod single;
pub mod store;
mod store_other_reference;
mod store_posts;
mod store_single;
pub mod store_synced;
mod store_users;
pub mod syncs;
pub mod users;
pub mod views;
pub mod views_people;
pub mod views_warnings;
pub mod warnings;

pub use facts::child;
pub use protections::{access, holds};
