//! What happened: the audit log, the feed of changes, webhooks that receive each change, and the sending of mail.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

mod kinds;
pub mod mail;
pub mod routes;
pub mod routes_audit;
pub mod secrets;
mod service;
pub(crate) mod views;
mod views_description;
pub mod webhooks;
