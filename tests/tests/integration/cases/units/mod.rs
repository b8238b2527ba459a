//! Tests of single functions. In their own crate they would make Cargo compile it a second time.

mod closing_reasons;
mod details_patch;
mod event_kinds;
mod facts;
mod history;
mod last_sent;
