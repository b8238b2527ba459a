//! The panel's records for some cases or sittings, loaded once. Tasks, their owners, mail and checks then decide without IO.
//!
//! The file has no caller: it includes hidden cases and sealed records. Never put one of its records into a response.

pub(crate) mod record;
pub(crate) mod store;
