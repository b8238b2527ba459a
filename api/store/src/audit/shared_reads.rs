//! Stores the reads of several cases by one request as a single row of the audit log. With a row for each case, a page of 50
//! cases would take more than 20 KB.
//!
//! The row takes one position in the chain for each case. It has no `document` and no case id. `marks` holds the number of cases,
//! and their ids are in [`read_cases`](super::read_cases). The row's `seq`, `id` and `hash` are those of its last event; the hash
//! covers the previous hash, the columns and all the cases. The ids and hashes of the other events are derived from these.

use sha2::{Digest as _, Sha256};
use uuid::Uuid;

use super::record::{Actor, AuditEvent, AuditHead, Event};
use super::rows::AuditRow;
use crate::StoreError;
use crate::ids::CaseId;

impl AuditRow {
    /// Builds the row from the event without a case; `first` is the position of the first case.
    pub(super) fn of_reads(
        request: Event,
        cases: &[CaseId],
        first: i64,
        prev_hash: Vec<u8>,
    ) -> Result<Self, StoreError> {
        let count = u32::try_from(cases.len())
            .map_err(|_| StoreError::Corrupt("a request has read too many cases"))?;
        let mut row = Self::of(request, first + i64::from(count) - 1, prev_hash)?;
        row.marks = Some(count.to_be_bytes().to_vec());
        row.hash = with_cases(&row.hash, cases);
        Ok(row)
    }

    /// The number of cases that this row records as read; `None` for any other kind of row.
    pub(super) fn read_count(&self) -> Option<usize> {
        let marks = self.marks.as_deref().filter(|_| self.document.is_none())?;
        usize::try_from(u32::from_be_bytes(marks.try_into().ok()?)).ok()
    }

    /// Pairs each case of this row with the position of its event, in order.
    pub(super) fn positions(&self, cases: Vec<CaseId>) -> Result<Vec<(i64, CaseId)>, StoreError> {
        let first = self
            .first_read(&cases)
            .ok_or(StoreError::Corrupt("the cases of a read in the audit trail are missing"))?;
        Ok((first..).zip(cases).collect())
    }

    /// The event for the read of one case of this row.
    pub(super) fn read_event(&self, seq: i64, case_id: CaseId) -> AuditEvent {
        let hash = if seq == self.seq {
            self.hash.clone()
        } else {
            let hash = Sha256::new().chain_update(b"read").chain_update(&self.hash);
            hash.chain_update(seq.to_be_bytes()).finalize().to_vec()
        };
        // The event's id is derived from the row's id by changing only its random bits.
        let id = self.id.as_uuid().as_u128() ^ u128::from(self.seq.abs_diff(seq));
        AuditEvent {
            seq,
            id: Uuid::from_u128(id).into(),
            occurred_at: self.occurred_at.utc(),
            actor: Actor { id: self.actor.clone(), role: self.actor_role.clone() },
            operation: self.operation.clone(),
            subject_kind: self.subject_kind.clone(),
            subject_id: Some(case_id.untyped()),
            subject_version: None,
            case_id: Some(case_id),
            document: None,
            why: None,
            request_id: self.request_id.clone(),
            hash,
        }
    }

    /// Whether the row with these cases is valid and comes directly after `good`.
    pub(super) fn reads_follow(&self, cases: &[CaseId], good: &AuditHead) -> bool {
        self.prev_hash == good.hash
            && self.first_read(cases) == Some(good.seq + 1)
            && self.hash == with_cases(&self.own_digest(), cases)
    }

    /// The position of the row's first event; `None` if the number of cases does not match the row.
    fn first_read(&self, cases: &[CaseId]) -> Option<i64> {
        let count = self.read_count().filter(|count| *count == cases.len())?;
        Some(self.seq - i64::try_from(count).ok()? + 1)
    }
}

fn with_cases(digest: &[u8], cases: &[CaseId]) -> Vec<u8> {
    let hash = Sha256::new().chain_update(b"cases").chain_update(digest);
    hash.chain_update(packed(cases)).finalize().to_vec()
}

/// The case ids as one BLOB, with 16 bytes for each.
pub(super) fn packed(cases: &[CaseId]) -> Vec<u8> {
    let ids: Vec<[u8; 16]> = cases.iter().map(|id| *id.as_uuid().as_bytes()).collect();
    ids.into_flattened()
}
