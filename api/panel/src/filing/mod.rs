//! The tasks to put minutes and decisions on the files in a council's case system.

pub(crate) mod drafts;
pub(crate) mod of_minutes;
pub(crate) mod views;
