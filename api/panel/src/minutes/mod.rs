//! The minutes of sittings: drafted from the records, approved by the chair, distributed, and corrected by a new revision.

mod answers;
pub(crate) mod changes;
pub(crate) mod draft;
mod extract;
pub(crate) mod facts;
mod filing;
mod held;
pub(crate) mod page;
mod presence;
pub mod record;
pub mod routes;
pub mod routes_approval;
mod sending_back;
pub mod service;
mod siblings;
pub mod sign_off;
pub mod store;
pub(crate) mod views;
pub(crate) mod views_decision;
mod views_item;
mod withdrawn;
