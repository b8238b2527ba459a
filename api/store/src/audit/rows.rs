//! Rows of the audit log: how events are hashed, and how several events share a row.
//!
//! An import changes many records of a case at the same time, and their events share a row.
//! `document` is a list of the type and content of each record; `marks` contains the id and hash of each event.
//! Each event has its own position in the chain and its own hash over the previous event, exactly as if it had a separate row.
//! `seq` and `hash` of the row are those of its last event.
//! The reads of one request share a row in another way: see [`shared_reads`](super::shared_reads).

use permanence_core::CouncilCode;
use serde::Deserialize;
use serde_json::value::RawValue;
use sha2::{Digest as _, Sha256};
use uuid::Uuid;

use super::read_cases::ReadCases;
use super::record::{Actor, AuditEvent, AuditHead, CaseChanges, Event};
use super::recovery::RECOVERY;
use super::redaction::{EventDigest, RedactedEvents};
use crate::ids::{AnyId, AuditEventId, CaseId, ImportId};
use crate::schema::audit_events;
use crate::{Moment, StoreError};

/// Length in bytes of an event in `marks`: its id and its hash.
const MARK: usize = 16 + 32;

#[derive(Clone, diesel::Queryable, diesel::Selectable, diesel::Insertable)]
#[diesel(table_name = audit_events)]
pub(crate) struct AuditRow {
    pub(crate) council: String,
    pub(crate) seq: i64,
    pub(crate) id: AuditEventId,
    pub(crate) occurred_at: Moment,
    pub(crate) actor: String,
    pub(crate) actor_role: Option<String>,
    pub(crate) operation: String,
    pub(crate) subject_kind: String,
    pub(crate) subject_id: Option<AnyId>,
    pub(crate) subject_version: Option<i64>,
    pub(crate) case_id: Option<CaseId>,
    pub(crate) document: Option<String>,
    pub(crate) why: Option<String>,
    pub(crate) request_id: Option<String>,
    pub(crate) prev_hash: Vec<u8>,
    pub(crate) hash: Vec<u8>,
    pub(crate) marks: Option<Vec<u8>>,
    pub(crate) import_id: Option<ImportId>,
    /// Position of the last redaction that changed `document` or `why`.
    pub(crate) redacted_by: Option<i64>,
}

/// The fields that differ between events of a shared row.
struct EventFields<'a> {
    seq: i64,
    id: Uuid,
    kind: &'a str,
    subject: Option<Uuid>,
    version: Option<i64>,
    document: Option<&'a str>,
}

/// The members of a record that are also fields of its event.
#[derive(Deserialize)]
struct RecordKey {
    id: AnyId,
    version: i64,
}

impl AuditRow {
    pub(crate) fn of(event: Event, seq: i64, prev_hash: Vec<u8>) -> Result<Self, StoreError> {
        let document =
            event.after_document.map(|document| serde_json::to_string(&document)).transpose()?;
        let mut row = Self {
            council: event.council.into(),
            seq,
            id: AuditEventId::generate(),
            occurred_at: Moment::new(event.occurred_at),
            actor: event.actor.id,
            actor_role: event.actor.role,
            operation: event.operation,
            subject_kind: event.subject_kind.to_owned(),
            subject_id: event.subject_id,
            subject_version: event.subject_version,
            case_id: event.case_id,
            document,
            why: event.why,
            request_id: event.request_id,
            prev_hash,
            hash: Vec::new(),
            marks: None,
            import_id: None,
            redacted_by: None,
        };
        row.hash = row.own_digest().to_vec();
        Ok(row)
    }

    /// Builds one row for all events of these changes; `first` is the position of the first event.
    pub(crate) fn together(changes: CaseChanges, first: i64, prev_hash: Vec<u8>) -> Self {
        let CaseChanges { council, records, .. } = changes;
        let subject = records.first();
        let mut row = Self {
            council: council.into(),
            seq: first - 1,
            id: AuditEventId::generate(),
            occurred_at: Moment::new(changes.occurred_at),
            actor: changes.actor.id,
            actor_role: changes.actor.role,
            operation: changes.operation,
            subject_kind: subject.map_or("case", |record| record.kind).to_owned(),
            subject_id: subject.map(|record| record.id),
            subject_version: subject.map(|record| record.version),
            case_id: Some(changes.case_id),
            document: None,
            why: changes.why,
            request_id: changes.request_id,
            prev_hash,
            hash: Vec::new(),
            marks: None,
            import_id: changes.import_id,
            redacted_by: None,
        };
        let length: usize = records.iter().map(|record| record.document.len() + 20).sum();
        let mut document = String::with_capacity(length + 2);
        let mut marks = Vec::with_capacity(records.len() * MARK);
        let mut hash = row.prev_hash.clone();
        for record in &records {
            debug_assert!(
                serde_json::from_str(&record.document).is_ok_and(|named: RecordKey| {
                    named.id == record.id && named.version == record.version
                }),
                "a changed {} does not contain its id and version, so its event could not be read",
                record.kind
            );
            row.seq += 1;
            row.id = AuditEventId::generate();
            let own = EventFields {
                seq: row.seq,
                id: *row.id.as_uuid(),
                kind: record.kind,
                subject: Some(*record.id.as_uuid()),
                version: Some(record.version),
                document: Some(&record.document),
            };
            hash = row.digest(&hash, &own).to_vec();
            marks.extend_from_slice(row.id.as_uuid().as_bytes());
            marks.extend_from_slice(&hash);
            document.push(if document.is_empty() { '[' } else { ',' });
            // Record types are defined in this code and need no escaping in JSON.
            document.push_str("[\"");
            document.push_str(record.kind);
            document.push_str("\",");
            document.push_str(&record.document);
            document.push(']');
        }
        document.push(']');
        row.document = Some(document);
        row.marks = Some(marks);
        row.hash = hash;
        row
    }

    /// The digest of the row as a single event.
    pub(super) fn own_digest(&self) -> [u8; 32] {
        let own = EventFields {
            seq: self.seq,
            id: *self.id.as_uuid(),
            kind: &self.subject_kind,
            subject: self.subject_id.as_ref().map(|id| *id.as_uuid()),
            version: self.subject_version,
            document: self.document.as_deref(),
        };
        self.digest(&self.prev_hash, &own)
    }

    /// Hash over the previous hash and every column. Each value is preceded by its length, so that bytes cannot move between
    /// columns.
    fn digest(&self, before: &[u8], own: &EventFields<'_>) -> [u8; 32] {
        let mut hash = Sha256::new();
        let mut part = |bytes: Option<&[u8]>| match bytes {
            Some(bytes) => {
                hash.update([1]);
                hash.update(u64::try_from(bytes.len()).unwrap_or(u64::MAX).to_be_bytes());
                hash.update(bytes);
            }
            None => hash.update([0]),
        };
        part(Some(before));
        part(Some(self.council.as_bytes()));
        part(Some(&own.seq.to_be_bytes()));
        part(Some(own.id.as_bytes()));
        part(Some(&self.occurred_at.utc().timestamp_micros().to_be_bytes()));
        part(Some(self.actor.as_bytes()));
        part(self.actor_role.as_deref().map(str::as_bytes));
        part(Some(self.operation.as_bytes()));
        part(Some(own.kind.as_bytes()));
        part(own.subject.as_ref().map(|id| id.as_bytes().as_slice()));
        part(own.version.map(i64::to_be_bytes).as_ref().map(<[u8; 8]>::as_slice));
        part(self.case_id.as_ref().map(|id| id.as_uuid().as_bytes().as_slice()));
        part(own.document.map(str::as_bytes));
        part(self.why.as_deref().map(str::as_bytes));
        part(self.request_id.as_deref().map(str::as_bytes));
        hash.finalize().into()
    }

    /// Each event of the row with its stored hash, and the digest that its content has now.
    pub(super) fn digests(&self) -> Result<Vec<EventDigest>, StoreError> {
        let Some(marks) = &self.marks else {
            let digest = self.own_digest().to_vec();
            return Ok(vec![EventDigest { seq: self.seq, hash: self.hash.clone(), digest }]);
        };
        let mut before = self.prev_hash.clone();
        let digested = self.shared_events(marks)?.into_iter().map(|event| {
            let own = EventFields {
                seq: event.seq,
                id: *event.id.as_uuid(),
                kind: &event.subject_kind,
                subject: event.subject_id.as_ref().map(|id| *id.as_uuid()),
                version: event.subject_version,
                document: event.document.as_deref(),
            };
            let digest = self.digest(&before, &own).to_vec();
            before.clone_from(&event.hash);
            EventDigest { seq: event.seq, hash: event.hash, digest }
        });
        Ok(digested.collect())
    }

    /// Verifies the events of this row, and advances `good` to the last valid one. An event may differ from its hash only if a
    /// redaction in `listed` accounts for that. Returns the number of redacted events, or `None` if an event is invalid.
    pub(crate) fn follow(&self, good: &mut AuditHead, listed: &RedactedEvents) -> Option<i64> {
        if self.prev_hash != good.hash {
            return None;
        }
        let mut redacted = 0;
        for event in self.digests().ok()? {
            let is_next = event.seq == good.seq + 1
                || (self.subject_kind == RECOVERY && event.seq > good.seq);
            if !is_next || !listed.accepts(&event) {
                return None;
            }
            redacted += i64::from(event.digest != event.hash);
            *good = AuditHead { seq: event.seq, hash: event.hash };
        }
        (good.seq == self.seq && good.hash == self.hash).then_some(redacted)
    }

    /// The events of the row, in order.
    pub(crate) fn into_events(self) -> Result<Vec<AuditEvent>, StoreError> {
        match &self.marks {
            Some(marks) => self.shared_events(marks),
            None => Ok(vec![self.into_event()]),
        }
    }

    fn shared_events(&self, marks: &[u8]) -> Result<Vec<AuditEvent>, StoreError> {
        let records: Vec<(String, &RawValue)> =
            serde_json::from_str(self.document.as_deref().unwrap_or_default())?;
        let (marks, rest) = marks.as_chunks::<MARK>();
        if marks.len() != records.len() || !rest.is_empty() {
            return Err(StoreError::Corrupt("the events of a shared audit row are inconsistent"));
        }
        let count = i64::try_from(records.len()).unwrap_or(i64::MAX);
        let mut events = Vec::with_capacity(records.len());
        for ((seq, (kind, record)), mark) in (self.seq - count + 1..).zip(records).zip(marks) {
            let named: RecordKey = serde_json::from_str(record.get())?;
            let (id, hash) = mark.split_at(16);
            let id = Uuid::from_slice(id)
                .map_err(|_| StoreError::Corrupt("an audit event has an invalid id"))?;
            events.push(AuditEvent {
                seq,
                id: id.into(),
                occurred_at: self.occurred_at.utc(),
                actor: Actor { id: self.actor.clone(), role: self.actor_role.clone() },
                operation: self.operation.clone(),
                subject_kind: kind,
                subject_id: Some(named.id),
                subject_version: Some(named.version),
                case_id: self.case_id,
                document: Some(record.get().to_owned()),
                why: self.why.clone(),
                request_id: self.request_id.clone(),
                hash: hash.to_vec(),
            });
        }
        Ok(events)
    }

    fn into_event(self) -> AuditEvent {
        AuditEvent {
            seq: self.seq,
            id: self.id,
            occurred_at: self.occurred_at.utc(),
            actor: Actor { id: self.actor, role: self.actor_role },
            operation: self.operation,
            subject_kind: self.subject_kind,
            subject_id: self.subject_id,
            subject_version: self.subject_version,
            case_id: self.case_id,
            document: self.document,
            why: self.why,
            request_id: self.request_id,
            hash: self.hash,
        }
    }
}

/// Events collected by a transaction until just before its commit.
#[derive(Clone)]
pub(crate) enum PendingEvents {
    One(Box<Event>),
    Together(CaseChanges),
    /// An event without a case id for the whole request, and the cases that the request read.
    Reads(Box<Event>, Vec<CaseId>),
}

impl PendingEvents {
    pub(crate) fn council(&self) -> &CouncilCode {
        match self {
            Self::One(event) | Self::Reads(event, _) => &event.council,
            Self::Together(changes) => &changes.council,
        }
    }

    /// The number of positions that these events take in the chain.
    pub(crate) fn count(&self) -> usize {
        match self {
            Self::One(_) => 1,
            Self::Together(changes) => changes.records.len(),
            Self::Reads(_, cases) => cases.len(),
        }
    }

    /// Builds the row for these events. The cases of a read are stored in another table, so they are added to `reads`.
    pub(super) fn row(
        self,
        first: i64,
        prev_hash: Vec<u8>,
        reads: &mut Vec<ReadCases>,
    ) -> Result<AuditRow, StoreError> {
        match self {
            Self::One(event) => AuditRow::of(*event, first, prev_hash),
            Self::Together(changes) => Ok(AuditRow::together(changes, first, prev_hash)),
            Self::Reads(request, cases) => {
                let row = AuditRow::of_reads(*request, &cases, first, prev_hash)?;
                reads.push((row.seq, cases));
                Ok(row)
            }
        }
    }
}
