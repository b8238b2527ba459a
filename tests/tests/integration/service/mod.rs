//! What all use cases share: scope, the audit of reads, and the ids of other systems.

pub(crate) mod access;
mod external_refs;
mod need_to_know;
mod read_audit;
