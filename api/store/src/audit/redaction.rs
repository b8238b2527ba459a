//! Removes content from the audit log without breaking its hash chain.
//!
//! A redaction changes `document` and `why` of earlier events, which then no longer match their hashes. So the redaction's own
//! event lists each changed event with its original hash and the digest of its new content, and the chain protects that list. The
//! databases allow the change only after that event is written, and only if the changed row names it in `redacted_by`.

use std::collections::{BTreeMap, HashMap};

use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::audit_record_in_txn;
use super::chain::{advance_head, append_recorded_in_txn};
use super::record::{AuditEvent, Event};
use super::rows::AuditRow;
use crate::conn::on;
use crate::ids::{AnyId, CaseId};
use crate::schema::audit_events;
use crate::{Conn, StoreError, Tx, load};

/// The type of record of a redaction. These events are never redacted, so they contain no text.
pub const REDACTION: &str = "redaction";

/// The operation of the events that an approved redaction writes.
pub const REDACTED_BY: &str = "decideRedaction";

/// The member of a redaction's document that lists the changed events.
const EVENTS: &str = "events";

/// An event with its stored hash, and the digest that its content has now.
pub(crate) struct EventDigest {
    pub(super) seq: i64,
    pub(super) hash: Vec<u8>,
    pub(super) digest: Vec<u8>,
}

/// A [`EventDigest`] event as it is stored in the document of a redaction.
#[derive(PartialEq, Serialize, Deserialize)]
struct Entry {
    seq: i64,
    hash: String,
    digest: String,
}

impl From<&EventDigest> for Entry {
    fn from(event: &EventDigest) -> Self {
        Self { seq: event.seq, hash: hex::encode(&event.hash), digest: hex::encode(&event.digest) }
    }
}

/// The changed events that a redaction lists, against which a verification checks a redacted row.
#[derive(Default)]
pub(crate) struct RedactedEvents {
    /// The position of the redaction whose list is loaded. It is kept because the next redacted row probably names the same
    /// redaction.
    loaded: Option<i64>,
    entries: HashMap<i64, Entry>,
    applies: bool,
}

impl RedactedEvents {
    pub(super) async fn load_for(
        &mut self,
        conn: &mut Conn,
        row: &AuditRow,
    ) -> Result<(), StoreError> {
        let by = row.redacted_by.filter(|by| *by > row.seq && row.subject_kind != REDACTION);
        self.applies = by.is_some();
        let Some(seq) = by.filter(|_| by != self.loaded) else { return Ok(()) };
        let redaction = audit_events::table
            .find((&row.council, seq))
            .filter(audit_events::subject_kind.eq(REDACTION))
            .select(audit_events::document);
        let document: Option<Option<String>> = on!(conn, get_result(redaction)).optional()?;
        // A damaged list counts as empty, so the verification reports the row.
        let entries = document.flatten().and_then(|document| {
            let mut document: Value = serde_json::from_str(&document).ok()?;
            Vec::<Entry>::deserialize(document.get_mut(EVENTS)?.take()).ok()
        });
        self.entries = entries.into_iter().flatten().map(|entry| (entry.seq, entry)).collect();
        self.loaded = by;
        Ok(())
    }

    pub(super) fn accepts(&self, event: &EventDigest) -> bool {
        match self.entries.get(&event.seq).filter(|_| self.applies) {
            Some(entry) => *entry == Entry::from(event),
            None => event.digest == event.hash,
        }
    }
}

/// The events in one row of the audit log, prepared for editing. A redaction may edit `why`, and the document of each event.
#[derive(Clone)]
pub struct Changes {
    row: AuditRow,
    pub why: Option<String>,
    pub events: Vec<AuditEvent>,
}

impl Changes {
    /// The row with the edited content.
    fn edited(&self) -> Result<AuditRow, StoreError> {
        let document = if self.row.marks.is_some() {
            let records = self.events.iter().map(|event| {
                let document = event.document.as_deref().unwrap_or("null");
                Ok(format!("[{},{document}]", serde_json::to_string(&event.subject_kind)?))
            });
            Some(format!("[{}]", records.collect::<Result<Vec<_>, StoreError>>()?.join(",")))
        } else {
            self.events.first().and_then(|event| event.document.clone())
        };
        Ok(AuditRow { document, why: self.why.clone(), ..self.row.clone() })
    }
}

/// The changes of these cases, and those of these records without a case, oldest first.
pub async fn audit_changes_to_redact(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    records: &[(&str, AnyId)],
) -> Result<Vec<Changes>, StoreError> {
    let of_cases = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::case_id.eq_any(cases))
        .filter(audit_events::document.is_not_null());
    let mut rows: Vec<AuditRow> = load!(conn, of_cases.select(AuditRow::as_select()))?;
    for (kind, id) in records {
        let changes = audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            .filter(audit_events::subject_kind.eq(kind))
            .filter(audit_events::subject_id.eq(id))
            .filter(audit_events::document.is_not_null());
        let of_record: Vec<AuditRow> = load!(conn, changes.select(AuditRow::as_select()))?;
        rows.extend(of_record);
    }
    let rows = rows.into_iter().filter(|row| row.subject_kind != REDACTION);
    let once: BTreeMap<i64, AuditRow> = rows.map(|row| (row.seq, row)).collect();
    let changes = once
        .into_values()
        .map(|row| Ok(Changes { why: row.why.clone(), events: row.clone().into_events()?, row }));
    changes.collect()
}

/// Makes the council's other writers wait from now until the commit, so that none adds an event in between.
pub async fn audit_lock_in_txn(tx: &mut Tx, council: &CouncilCode) -> Result<(), StoreError> {
    if let Some(turns) = &mut tx.turns {
        turns.take(council).await?;
    }
    advance_head(tx, council, 0).await.map(drop)
}

/// Appends the transaction's events and the redaction's event, and then stores the edited rows.
///
/// If an event had been tampered with before, its position is returned. The redaction would hide the tampering, so the caller
/// must roll back.
pub async fn audit_redact_in_txn(
    tx: &mut Tx,
    mut redaction: Event,
    edited: &[Changes],
) -> Result<Option<i64>, StoreError> {
    let (mut listed, mut entries, mut rows) = (RedactedEvents::default(), Vec::new(), Vec::new());
    for changes in edited {
        listed.load_for(tx, &changes.row).await?;
        if let Some(altered) = changes.row.digests()?.iter().find(|event| !listed.accepts(event)) {
            return Ok(Some(altered.seq));
        }
        let row = changes.edited()?;
        let digests = row.digests()?;
        entries.extend(digests.iter().filter(|event| event.digest != event.hash).map(Entry::from));
        rows.push(row);
    }
    let Some(Value::Object(document)) = &mut redaction.after_document else {
        return Err(StoreError::Corrupt("the event of a redaction has no document"));
    };
    document.insert(EVENTS.to_owned(), serde_json::to_value(entries)?);
    redaction.subject_kind = REDACTION;
    let council = redaction.council.clone();
    audit_record_in_txn(tx, redaction);
    append_recorded_in_txn(tx).await?;
    let seq = advance_head(tx, &council, 0).await?.seq;
    for row in rows {
        let content = (
            audit_events::document.eq(row.document),
            audit_events::why.eq(row.why),
            audit_events::redacted_by.eq(seq),
        );
        let stored = audit_events::table.find((council.as_str(), row.seq));
        on!(tx, execute(diesel::update(stored).set(content)))?;
    }
    Ok(None)
}

impl AuditEvent {
    /// Whether this event is about a request for a redaction that has removed nothing, because it is pending or was rejected.
    #[must_use]
    pub fn is_idle_redaction(&self) -> bool {
        let lists_events = |text: &str| {
            serde_json::from_str(text).is_ok_and(|document: Value| document.get(EVENTS).is_some())
        };
        self.subject_kind == REDACTION && !self.document.as_deref().is_some_and(lists_events)
    }

    /// Reduces the event's document to the record's id and version, which a row with several events needs. The document cannot be
    /// removed, because an event without one means a read.
    pub fn remove_record(&mut self) {
        self.document = Some(self.without_record());
    }

    /// Whether a redaction has removed the whole record from this event.
    #[must_use]
    pub fn is_removed(&self) -> bool {
        let document = self.document.as_deref().filter(|text| text.ends_with(r#""removed":true}"#));
        document.is_some_and(|document| document == self.without_record())
    }

    fn without_record(&self) -> String {
        let (id, version) = (self.subject_id, self.subject_version);
        serde_json::json!({ "id": id, "version": version, "removed": true }).to_string()
    }
}
