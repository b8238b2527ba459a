//! Checks and loads the plugins of councils, and evaluates their policies.
//!
//! Each module that logs has a `LOG_TARGET` below `permanence_api`, because operators select the server's lines by that name.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

pub mod batch;
pub mod json_schema;
pub mod plugins;
