//! The permanence service.

pub mod app;
pub mod audit;
pub mod auth;
pub mod cases;
pub mod cli;
pub mod config;
/// Reads returns and lists. It is a separate crate, so that it can be built and tested alone.
pub use permanence_returns as returns;
/// Invented returns, for demos and tests.
pub use permanence_returns::invented as demo;
pub mod drift;
pub mod events;
pub mod external;
pub mod http;
pub mod imports;
pub mod jobs;
pub mod metrics;
pub mod openapi;
mod outbound;
pub mod panel;
pub mod plugins;
pub mod policy;
pub mod problem;
pub mod routes;
pub mod service;
pub mod store;

pub use permanence_store::{causes, clock, on};

pub use permanence_host::{batch, json_schema};
