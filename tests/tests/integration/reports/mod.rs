//! What spans subjects: facts, exports, merges, redactions, verification, packs and datasets.

mod case_export;
mod computed_facts;
mod council;
mod datasets;
mod drafts;
mod from_tables;
mod merges;
pub(crate) mod pack;
pub(crate) mod redactions;
mod subject_access;
mod trend;
mod units;
mod verification;
