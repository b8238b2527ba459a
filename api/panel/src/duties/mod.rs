//! The rules about a council as a whole: its repeating duties, and what its own records say about its members and sittings.

pub(crate) mod actions;
pub mod done;
pub(crate) mod findings;
mod store;
