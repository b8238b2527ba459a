//! What spans subjects: all that is known of a child, the merge of two cases, redactions, and figures on a council.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

pub mod comparisons;
pub mod council;
pub mod datasets;
pub mod export;
pub mod facts;
pub mod history;
pub mod merge;
pub mod overview;
pub mod pack;
pub mod redactions;
pub mod verification;
