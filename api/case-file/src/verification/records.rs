//! Compares each stored record with its last audit event, to detect rows that were changed outside the server.
//!
//! The changes in the log are read once, and only a digest of each record is kept. Then each table is read in pages.
//! Nothing is locked: a record and its event are committed together, so a record that got an event meanwhile is left to the next run.

use std::collections::{HashMap, HashSet};

use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_panel::letters::record::ISSUED_DIGEST;
use permanence_service::Subject;
use permanence_service::audit::seal::{SEAL, is_seal_of, take_privileged};
use permanence_store::audit::bounds::audit_row_before;
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::redaction::REDACTION;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::AnyId;
use permanence_store::{Conn, Store, StoreError};
use serde_json::Value;
use sha2::{Digest as _, Sha256};
use uuid::Uuid;

use super::attendance::LoggedAttendance;
use super::links::Links;
use super::record::{Compared, Difference, RowFault};
use super::store::{file_piece, is_bad_value, issued_letter_text, issued_tasks};
use crate::tables::store::{RecordJson, TableReader};
use crate::tables::{reader_of, readers};

/// Number of events in one database read.
const EVENTS_AT_ONCE: i64 = 500;

/// Maximum number of comparisons. A redaction changes old events, so a comparison during which one was approved is repeated.
const ATTEMPTS: u8 = 3;

/// What the log says about the records that exist.
#[derive(Default)]
struct LoggedState {
    records: HashMap<(&'static str, AnyId), LastEvent>,
    attendance: LoggedAttendance,
    links: Links,
    /// The tasks whose last event has the digest of an issued letter.
    letters: HashSet<AnyId>,
}

/// The last event of a record.
struct LastEvent {
    digest: [u8; 32],
    /// The digest of the record's privileged text. Events of earlier versions have none.
    seal: Option<String>,
}

/// What has happened since a comparison began.
#[derive(Default)]
struct ConcurrentChanges {
    changed: HashSet<AnyId>,
    has_redaction: bool,
}

pub(super) async fn compare(store: &Store, council: &CouncilCode) -> Result<Compared, StoreError> {
    let mut attempt = 1;
    loop {
        let end = async |conn: &mut Conn| audit_row_before(conn, council, i64::MAX).await;
        let began = store.read(end).await?.map_or(0, |end| end.seq);
        let issued = async |conn: &mut Conn| issued_tasks(conn, council).await;
        let issued: HashSet<_> = store.read(issued).await?.into_iter().collect();
        let mut logged = changes(store, council, 0, LoggedState::note).await?;
        let without_digest = issued.difference(&logged.letters).map(|_| 1).sum();
        let mut found = Compared { without_digest, ..Compared::default() };
        for table in readers() {
            logged.compare(store, council, table, &mut found).await?;
        }
        let left = logged.records.into_keys().sorted();
        let deleted = |(table, id)| Difference { table, id, fault: RowFault::Deleted };
        found.differences.extend(left.map(deleted));
        logged.attendance.compare(store, council, &mut found).await?;
        logged.links.compare(store, council, &mut found).await?;

        let note = |meanwhile: &mut ConcurrentChanges, event: &AuditEvent| {
            meanwhile.changed.extend(event.subject_id);
            meanwhile.has_redaction |= event.subject_kind == REDACTION;
        };
        let meanwhile = changes(store, council, began, note).await?;
        found.differences.retain(|difference| !meanwhile.changed.contains(&difference.id));
        if found.differences.is_empty() || !meanwhile.has_redaction || attempt == ATTEMPTS {
            return Ok(found);
        }
        attempt += 1;
    }
}

/// Passes each change after a position to `note`, oldest first.
async fn changes<T: Default + Send + 'static>(
    store: &Store,
    council: &CouncilCode,
    mut after: i64,
    note: fn(&mut T, &AuditEvent),
) -> Result<T, StoreError> {
    let mut notes = T::default();
    loop {
        let council = council.clone();
        let page = async move |conn: &mut Conn| {
            let filter = AuditFilter { changes_only: true, ..AuditFilter::default() };
            let events =
                audit_list(conn, &council, &filter, Some(after), false, EVENTS_AT_ONCE).await?;
            let mut notes = notes;
            events.iter().for_each(|event| note(&mut notes, event));
            let is_full = i64::try_from(events.len()) == Ok(EVENTS_AT_ONCE);
            Ok::<_, StoreError>((notes, events.last().filter(|_| is_full).map(|last| last.seq)))
        };
        match store.list(page).await? {
            (more, Some(last)) => (notes, after) = (more, last),
            (all, None) => return Ok(all),
        }
    }
}

impl LoggedState {
    fn note(&mut self, event: &AuditEvent) {
        let document = event.document.as_deref().and_then(|text| serde_json::from_str(text).ok());
        let (Some(id), Some::<Value>(document)) = (event.subject_id, document) else { return };
        self.attendance.note(event, &document);
        self.links.note(event, id, &document);
        match document.get("details").and_then(|details| details.get(ISSUED_DIGEST)) {
            Some(_) => self.letters.insert(id),
            None => self.letters.remove(&id),
        };
        let Some(table) = reader_of(&event.subject_kind) else { return };
        if event.is_removed() || event.operation == "removeWebhook" {
            self.records.remove(&(table.name, id));
            return;
        }
        let seal = document.get(SEAL).and_then(Value::as_str).map(str::to_owned);
        let mut record = match (table.in_current_form)(&document) {
            Some(record) => record,
            // This event records the end of an undo. It has the import's id, but not the import as its document.
            None if table.name == "imports" => return,
            None => document,
        };
        take_privileged(&event.subject_kind, &mut record);
        self.records.insert((table.name, id), LastEvent { digest: digest(record), seal });
    }

    /// Compares the rows of a table with their events, and removes them from `records`. What remains there at the end was deleted.
    async fn compare(
        &mut self,
        store: &Store,
        council: &CouncilCode,
        table: &'static TableReader,
        found: &mut Compared,
    ) -> Result<(), StoreError> {
        let mut after = AnyId::from(Uuid::nil());
        let mut files = HashSet::new();
        loop {
            let own = council.clone();
            let read = async move |conn: &mut Conn| page(conn, &own, table, after).await;
            let Some(Page { last, rows, unreadable }) = store.list(read).await? else {
                return Ok(());
            };
            after = last;
            for id in unreadable {
                self.records.remove(&(table.name, id));
                found.add(table.name, id, Some(RowFault::Changed));
            }
            for RecordJson { subject: Subject { id, .. }, document: record } in rows {
                contents(store, council, id, &record, &mut files, found).await?;
                let fault = self.fault_of(table, id, record, found);
                found.add(table.name, id, fault);
            }
        }
    }

    fn fault_of(
        &mut self,
        table: &TableReader,
        id: AnyId,
        mut record: Value,
        found: &mut Compared,
    ) -> Option<RowFault> {
        let Some(last) = self.records.remove(&(table.name, id)) else {
            // The deliveries of mail belong to a webhook that has no events.
            let is_mail = record.get("url").is_some_and(|url| url == "mailto:");
            return (!is_mail).then_some(RowFault::Inserted);
        };
        let text = table.kinds.iter().find_map(|kind| take_privileged(kind, &mut record));
        found.without_digest += u64::from(last.seal.is_none() && text.is_some());
        let is_sealed = last.seal.zip(text).is_none_or(|(seal, text)| is_seal_of(&seal, &text));
        (!is_sealed || last.digest != digest(record)).then_some(RowFault::Changed)
    }
}

impl Compared {
    pub(super) fn add(&mut self, table: &'static str, id: AnyId, fault: Option<RowFault>) {
        self.count += 1;
        self.differences.extend(fault.map(|fault| Difference { table, id, fault }));
    }
}

struct Page {
    last: AnyId,
    rows: Vec<RecordJson>,
    /// The keys of rows that cannot be parsed as their record.
    unreadable: Vec<AnyId>,
}

async fn page(
    conn: &mut Conn,
    council: &CouncilCode,
    table: &TableReader,
    after: AnyId,
) -> Result<Option<Page>, StoreError> {
    let mut keys = (table.keys)(conn, council, after).await?;
    keys.dedup();
    let (Some(&first), Some(&last)) = (keys.first(), keys.last()) else { return Ok(None) };
    let mut page = Page { last, rows: Vec::new(), unreadable: Vec::new() };
    if let Some(rows) = readable((table.rows)(conn, council, first, last).await)? {
        return Ok(Some(Page { rows, ..page }));
    }
    for key in keys {
        match readable((table.rows)(conn, council, key, key).await)? {
            Some(rows) => page.rows.extend(rows),
            None => page.unreadable.push(key),
        }
    }
    Ok(Some(page))
}

/// Turns the error for a row that cannot be parsed into `None`.
pub(super) fn readable<T>(read: Result<T, StoreError>) -> Result<Option<T>, StoreError> {
    match read {
        Err(fault) if is_bad_value(&fault) => Ok(None),
        read => read.map(Some),
    }
}

/// Compares an issued letter, or the files of a paper, with the digests in their record.
/// `seen` skips files that copies of a paper share.
async fn contents(
    store: &Store,
    council: &CouncilCode,
    id: AnyId,
    record: &Value,
    seen: &mut HashSet<AnyId>,
    found: &mut Compared,
) -> Result<(), StoreError> {
    let fault = |wanted: &str, stored: Option<String>| match stored {
        Some(stored) => (stored != wanted).then_some(RowFault::Changed),
        None => Some(RowFault::Deleted),
    };
    let Some(details) = record.get("details") else { return Ok(()) };
    if let Some(wanted) = details.get(ISSUED_DIGEST).and_then(Value::as_str) {
        let text = async |conn: &mut Conn| issued_letter_text(conn, council, id).await;
        let stored = store.read(text).await?.map(|text| hex::encode(Sha256::digest(text)));
        found.add("issued_letters", id, fault(wanted, stored));
    }
    for file in details.get("files").and_then(Value::as_array).into_iter().flatten() {
        let member = |name: &str| file.get(name).and_then(Value::as_str);
        let id = member("id").and_then(|id| id.parse().ok()).filter(|id| seen.insert(*id));
        let (Some(id), Some(wanted)) = (id, member("sha256")) else { continue };
        let council = council.clone();
        let whole = async move |conn: &mut Conn| {
            let (mut hash, mut count) = (Sha256::new(), 0);
            while let Some(piece) = file_piece(conn, &council, id, count).await? {
                hash.update(piece);
                count += 1;
            }
            Ok::<_, StoreError>((count > 0).then(|| hex::encode(hash.finalize())))
        };
        found.add("file_chunks", id, fault(wanted, store.list(whole).await?));
    }
    Ok(())
}

/// A digest that ignores the order of fields, the form of numbers and empty fields.
/// PostgreSQL does not keep the first two, and old events lack fields that were added later.
pub(super) fn digest(mut document: Value) -> [u8; 32] {
    fn plain(value: &mut Value) {
        match value {
            Value::Object(members) => {
                members.values_mut().for_each(plain);
                members.retain(|_, member| match member {
                    Value::Object(members) => !members.is_empty(),
                    Value::Array(items) => !items.is_empty(),
                    other => !other.is_null(),
                });
                members.sort_keys();
            }
            Value::Array(items) => items.iter_mut().for_each(plain),
            Value::Number(number) => *value = number.as_f64().map(|number| number + 0.0).into(),
            _ => {}
        }
    }
    plain(&mut document);
    Sha256::digest(document.to_string()).into()
}
