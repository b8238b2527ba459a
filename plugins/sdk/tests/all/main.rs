//! The tests of the SDK through its public items. They are one program, so that they link once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod coded_rules;
mod facts;
mod planted;
mod proof;
mod rulebook;
mod schemas;
mod short;
mod typed;
