//! The whole file of a child: its facts, overview, history and export, and its merge, redaction and verification.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

pub mod export;
pub mod facts;
pub mod history;
pub mod merge;
mod moved_papers;
pub mod overview;
pub mod pack;
pub mod redactions;
mod released;
pub mod tables;
pub mod verification;
