//! Cases of children: the case record, care events, facts and access.

pub mod access;
pub mod assessment;
pub mod care_events;
pub mod child;
pub mod closure;
pub mod external;
pub mod facts;
pub mod holds;
pub mod imported;
pub mod merged;
pub mod record;
pub mod retention;
pub mod routes;
pub mod routes_closure;
pub mod routes_external;
pub mod routes_search;
pub mod service;
pub mod store;
mod store_kinds;
pub mod store_list;
pub mod views;
