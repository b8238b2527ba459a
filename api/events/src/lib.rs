//! What happened: the audit log, the feed of changes, webhooks that receive each change, and the sending of mail.

mod kinds;
pub mod mail;
pub mod routes;
pub mod routes_audit;
pub mod secrets;
mod service;
pub(crate) mod views;
mod views_description;
pub mod webhooks;
