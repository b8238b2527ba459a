//! Holds: orders not to remove the data of a case, or of the whole council.
//!
//! A merge does not move a hold. It covers the case that remains, and so returns with its own case when the merge is undone.

pub mod record;
pub mod routes;
pub mod service;
pub mod store;
