//! The whole file of a child: its facts, overview, history and export, and its merge, redaction and verification.

pub mod export;
pub mod facts;
pub mod history;
pub mod merge;
mod moved_papers;
pub mod overview;
pub mod pack;
pub mod readers;
pub mod redactions;
pub mod tables;
pub mod verification;
