//! Checks and loads the plugins of councils, and evaluates their policies.
//!
//! Each module that logs has a `LOG_TARGET` below `permanence_api`, because operators select the server's lines by that name.

pub mod batch;
pub mod json_schema;
pub mod plugins;
