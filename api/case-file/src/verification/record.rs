//! The result of verifying an audit log: the state of its hash chain, and the rows that differ from their last events.

use permanence_api_macros::dto;
use permanence_service::audit::checkpoint::{Checkpoint, CheckpointMatch};
use permanence_service::audit::service::ChainCheck;
use permanence_store::ids::AnyId;

/// How a row differs from the audit log.
#[dto(code)]
pub enum RowFault {
    /// It is not as its last event has it.
    Changed,
    /// No event has it, or a redaction has removed it.
    Inserted,
    /// An event has it, but the table does not.
    Deleted,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Difference {
    pub table: &'static str,
    /// The id of the record, as in the audit log. For `attendance` it is that of the sitting,
    /// for `issued_letters` that of the task, and for `external_refs` that of the record to which the row leads.
    pub id: AnyId,
    pub fault: RowFault,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Compared {
    /// Number of rows that were compared.
    pub count: u64,
    /// Number of records whose privileged text or issued letter is from a version without digests.
    pub without_digest: u64,
    pub differences: Vec<Difference>,
}

#[derive(Debug, Clone)]
pub struct Verified {
    pub chain: ChainCheck,
    /// Position of the checkpoint from which the verification continued.
    pub continued_from: Option<i64>,
    /// The checkpoints that are not in the chain.
    pub unmet: Vec<(Checkpoint, CheckpointMatch)>,
    /// The comparison of the records with their events; `None` if it was not made.
    pub records: Option<Compared>,
}

impl Verified {
    #[must_use]
    pub fn is_intact(&self) -> bool {
        self.chain.broken_at.is_none()
            && self.unmet.is_empty()
            && self.records.as_ref().is_none_or(|records| records.differences.is_empty())
    }
}
