//! What spans subjects: all that is known of a child, the merge of two cases, redactions, and figures on a council.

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
