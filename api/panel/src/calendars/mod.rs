//! Calendars that other programs subscribe to: sittings and due dates, without the name of any child.

mod content;
pub(crate) mod entries;
pub(crate) mod entry;
pub mod record;
pub mod revoked;
pub mod routes;
pub mod service;
pub mod store;
