//! Cases of children: the case record, care events, facts and access.
//!
//! The files at this level hold the case itself. `care_events` and `care_history` have the events of a child's care,
//! `facts` derives what rules read from them, and `protections` and `retention` decide who sees a case and for how long
//! it is kept.

pub mod assessment;
pub mod care_events;
mod care_history;
pub mod closure;
mod confirmations;
pub mod disposed;
pub mod external;
pub mod facts;
pub mod if_unusual;
pub mod imported;
pub mod last_sent;
pub mod merged;
mod name_search;
pub mod offers;
pub mod owners;
pub mod posts;
pub mod protections;
pub mod record;
mod references;
pub mod retention;
pub mod routes;
pub mod routes_closure;
pub mod routes_confirmations;
pub mod routes_external;
mod routes_path;
pub mod routes_search;
pub mod service;
pub mod setting_facts;
pub mod single;
pub mod store;
pub mod store_names;
mod store_other_reference;
mod store_posts;
mod store_single;
pub mod store_synced;
pub mod store_users;
pub mod syncs;
pub mod unusual;
pub mod users;
pub mod views;
pub mod views_people;
pub mod views_warnings;
pub mod warnings;

pub use protections::{access, holds};
