//! The permanence service: its routes, jobs and commands, and one set of paths into the crates of its subjects.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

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
pub mod stories;

pub use paths::*;
