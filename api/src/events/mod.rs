//! Changes for other systems: the feed, and webhooks that receive each change.

pub(crate) mod routes;
mod service;
pub(crate) mod views;
pub mod webhooks;
