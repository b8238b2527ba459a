//! The stored events of a child's care, and the history that they form. Their use cases and routes are in `care_events`.

pub mod history;
pub mod kinds;
pub mod origin;
pub mod record;
pub mod remarks;
pub mod repeats;
pub mod store;
pub mod values;
