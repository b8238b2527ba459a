//! The permanence service: its routes, jobs and commands.

mod alerts;
pub mod cli;
mod examples;
pub mod jobs;
mod paths;
pub mod reference;
pub mod routes;
#[cfg(test)]
mod sample;
mod server;

pub use paths::*;
