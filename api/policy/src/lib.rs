//! A council's policy: clauses, code lists, evaluations and guidance, and the law.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

pub mod clauses;
pub mod councils;
pub mod dictionary;
pub mod evaluations;
pub mod guidance;
pub mod statute;
