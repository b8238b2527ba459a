//! Webhooks: addresses of other systems that receive each change, signed as in Standard Webhooks.

pub mod addresses;
pub(crate) mod failure;
pub mod queue;
pub mod record;
pub mod routes;
pub mod routes_deliveries;
pub mod sender;
pub mod service;
mod signature;
pub mod store;
pub mod store_deliveries;
pub mod worker;
