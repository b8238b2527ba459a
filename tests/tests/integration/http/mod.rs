//! The HTTP API: tokens, the conventions for all endpoints, and the API description.

pub(crate) mod anytown;
pub(crate) mod auth;
mod bodies;
mod connections;
mod conventions;
mod cursors;
mod docs_page;
mod filters;
mod generated_clients;
mod openapi;
mod patches;
mod reference;
mod replays;
mod reverse_proxy;
