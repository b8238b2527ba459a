//! The entries of children on trackers, and the trackers that follow decisions. `drift` has their routes.

pub(crate) mod joining;
pub mod record;
pub mod store;
