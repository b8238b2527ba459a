//! The entries of children on trackers: lists of children that a meeting monitors, divided into sections.
//! They are in this crate because decisions and due work create entries. The crate `drift` has their routes.

pub(crate) mod joining;
pub mod record;
pub mod store;
