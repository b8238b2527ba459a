//! The ids that records have in other systems, such as the council's case system.

pub mod record;
pub mod service;
pub mod store;
