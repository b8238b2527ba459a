//! Queries that work on any table of records, mostly as macros that `tables!` expands for each table.
//! They page through a table, load a case's rows, and update or delete a record given as JSON.

use chrono::{DateTime, Utc};
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_service::access::store::AttendanceRow;
use permanence_service::audit::kinds::IMPORT;
use permanence_service::records::Attendance;
use permanence_service::{Audited, ServiceError, Subject, Unit, audited};
use permanence_store::ids::AnyId;
use permanence_store::keyed::Update;
use permanence_store::schema::{attendance, imports, issued_letters, webhooks};
use permanence_store::{Conn, Row, StoreError, Tx, on, row};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Number of keys in a page.
pub(super) const PAGE: i64 = 500;

type Answer<'a, T> = std::pin::Pin<Box<dyn Future<Output = Result<Vec<T>, StoreError>> + 'a>>;

/// A record's kind, id and version, and its JSON as an audit event would store it.
pub struct RecordJson {
    pub subject: Subject,
    pub document: Value,
}

/// Reads a whole table in pages.
pub struct TableReader {
    pub name: &'static str,
    /// The kinds of audit event that are about this table's records.
    pub kinds: &'static [&'static str],
    /// Converts the document of an audit event to the record's current JSON form, which fills in fields that old events lack.
    pub in_current_form: fn(&Value) -> Option<Value>,
    /// The next page of keys. Several rows can have one key.
    pub keys: for<'a> fn(&'a mut Conn, &'a CouncilCode, AnyId) -> Answer<'a, AnyId>,
    /// The rows from one key to another.
    pub rows: for<'a> fn(&'a mut Conn, &'a CouncilCode, AnyId, AnyId) -> Answer<'a, RecordJson>,
}

macro_rules! reader {
    ($row:ident, $table:ident($key:ident $(, $name:ident)*), [$($kind:ident),+]) => {{
        use diesel::prelude::*;
        use permanence_store::{on, schema::$table as it};
        TableReader {
            name: stringify!($table),
            kinds: &[$(kinds::$kind.name),+],
            in_current_form: store::in_current_form::<<$row as Row>::Record>,
            keys: |conn, council, after| Box::pin(async move {
                let later = it::table.filter(it::council.eq(council.as_str())).filter(it::$key.gt(after));
                Ok(on!(conn, load(later.order(it::$key).select(it::$key).limit(store::PAGE)))?)
            }),
            rows: |conn, council, first, last| Box::pin(async move {
                let some = it::table.filter(it::council.eq(council.as_str())).filter(it::$key.between(first, last));
                let rows: Vec<$row> = on!(conn, load(some.select($row::as_select())))?;
                rows.into_iter().map(|row| stored(&row.record())).collect()
            }),
        }
    }};
}

/// The records of a case in one table, in the order of its key.
macro_rules! load {
    ($conn:ident, $council:ident, $case:ident, $row:ident, $table:ident($($key:ident),+)) => {{
        use diesel::prelude::*;
        use permanence_store::{of_cases, schema::$table as it};
        let sorted = it::table.order(($(it::$key,)+));
        $row::records(of_cases!($conn, $council, [$case], it, sorted.select($row::as_select())))
    }};
}

/// Deletes a row by its id. Facts have none, so their key is read from their JSON form.
macro_rules! delete {
    ($tx:ident, $council:ident, $id:ident, $document:ident, $table:ident(id)) => {
        delete!($tx, $table, ($council.as_str(), $id))
    };
    ($tx:ident, $council:ident, $id:ident, $document:ident, $table:ident(case_id, $($name:ident),+)) => {{
        let member = |name: &str| $document.get(name).and_then(Value::as_str).unwrap_or_default();
        let case_id: CaseId = member("caseId").parse().map_err(|_| StoreError::Corrupt("CaseId"))?;
        delete!($tx, $table, ($council.as_str(), case_id, $(member(stringify!($name))),+))
    }};
    ($tx:ident, $table:ident, $key:expr) => {{
        let row = diesel::QueryDsl::find(permanence_store::schema::$table::table, $key);
        permanence_store::on!($tx, execute(diesel::delete(row)))?
    }};
}

pub(super) use {delete, load, reader};

pub(super) async fn update<R: Row<Record: Audited + Update<R> + DeserializeOwned>>(
    unit: &mut Unit<'_>,
    document: &Value,
) -> Result<(), ServiceError> {
    unit.update(typed::<R::Record>(document)?, None).await.map(drop)
}

pub(super) async fn letter_put_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: AnyId,
    content: &permanence_pages::Document,
) -> Result<(), StoreError> {
    let row = issued_letters::table.find((council.as_str(), id));
    let content = issued_letters::content.eq(serde_json::to_string(content)?);
    on!(tx, execute(diesel::update(row).set(content)))?;
    Ok(())
}

pub(super) async fn attendance_put_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    entry: &Attendance,
) -> Result<(), StoreError> {
    let row = attendance::table.find((council.as_str(), entry.id));
    on!(tx, execute(diesel::update(row).set(AttendanceRow::changes(entry)?)))?;
    Ok(())
}

/// Parses an edited record. If the edit has made it invalid, the error rolls back the whole redaction.
pub(crate) fn typed<T: DeserializeOwned>(document: &Value) -> Result<T, ServiceError> {
    let message = "The text is part of a code. Correct the record, or remove it as a whole.";
    T::deserialize(document).map_err(|_| ServiceError::conflict_at("/text", "in_use", message))
}

pub(super) fn in_current_form<T: Serialize + DeserializeOwned>(document: &Value) -> Option<Value> {
    serde_json::to_value(T::deserialize(document).ok()?).ok()
}

pub(crate) fn stored(record: &impl Audited) -> Result<RecordJson, StoreError> {
    Ok(RecordJson { subject: record.subject(), document: serde_json::to_value(record)? })
}

/// A webhook as its audit events store it, without its signing keys.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct AuditedWebhook {
    id: AnyId,
    url: String,
    description: Option<String>,
    record_kinds: Value,
    status: String,
    status_reason: Option<String>,
    created_by: String,
    version: i64,
}

row! {
    AuditedWebhook in webhooks {
        key { id }
        fields { url, description, record_kinds, status, status_reason, created_by, version }
    }
}

audited!(AuditedWebhook as WEBHOOK);

/// The fields of an import that never change. Its progress is left out, because it changes without audit events.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct AuditedImport {
    id: AnyId,
    kind: String,
    dry_run: bool,
    content_hash: String,
    created_by: String,
    created_at: DateTime<Utc>,
}

row! {
    AuditedImport in imports {
        key { id }
        fields { kind, dry_run, content_hash, created_by, created_at }
    }
}

impl Audited for AuditedImport {
    fn subject(&self) -> Subject {
        Subject { kind: IMPORT.name, id: self.id, version: 1, case_id: None }
    }
}
