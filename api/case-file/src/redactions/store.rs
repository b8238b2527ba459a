//! Stores redactions, and reaches the copies that are not records: stored responses, ids of other systems and import issues.

use chrono::{DateTime, Utc};
use diesel::BoolExpressionMethods as _;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::{AnyId, CaseId, RedactionId, SittingId};
use permanence_store::schema::{
    audit_events, cases, external_refs, idempotency_keys, import_chunks, import_issues, redactions,
};
use permanence_store::{
    Conn, Filters as _, Moment, StoreError, Tx, code_fields, load, on, page_by_id, row,
};

use super::piece::{Ids, id_at};
use super::record::{Redaction, RedactionFilter, RedactionReason, RedactionStatus};

row! {
    Redaction in redactions {
        key { id }
        fields {
            case_id, target, text, fingerprint, reason, status, requested_by, decided_by,
            decided_at, removed, overwritten_at, version, created_at, updated_at,
        }
    }
    create redaction_create_in_txn;
    get redaction_get(RedactionId);
    update redaction_update_in_txn;
}

code_fields!(RedactionReason, RedactionStatus);

/// Lists redactions in the order of their requests.
pub(super) async fn redaction_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &RedactionFilter,
    after: Option<RedactionId>,
    limit: i64,
) -> Result<Vec<Redaction>, StoreError> {
    load!(
        conn,
        page_by_id!(redactions, Redaction, council, after, limit)
            .filter_some(filter.status, |status| redactions::status.eq(status.as_str()))
            .filter_if(!filter.cases.is_empty(), redactions::case_id.eq_any(&filter.cases))
            .filter_if(!filter.hidden.is_empty(), redactions::case_id.ne_all(&filter.hidden))
    )
}

/// The approved redactions whose traces may still be in the files of the database.
pub(super) async fn redaction_list_not_overwritten(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<RedactionId>, StoreError> {
    let waiting = redactions::table
        .filter(redactions::council.eq(council.as_str()))
        .filter(redactions::status.eq(RedactionStatus::Approved.as_str()))
        .filter(redactions::overwritten_at.is_null());
    load!(conn, waiting.select(redactions::id))
}

pub(super) async fn redaction_note_overwritten_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    ids: &[RedactionId],
    at: DateTime<Utc>,
) -> Result<(), StoreError> {
    let rows = redactions::table
        .filter(redactions::council.eq(council.as_str()))
        .filter(redactions::id.eq_any(ids));
    on!(tx, execute(diesel::update(rows).set(redactions::overwritten_at.eq(Moment::new(at)))))?;
    Ok(())
}

/// The bookings for which an attendance at this sitting was ever recorded.
pub(super) async fn attendance_subjects(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting: SittingId,
) -> Result<Vec<AnyId>, StoreError> {
    let events = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::subject_kind.eq("attendance"))
        .filter(audit_events::document.is_not_null())
        .filter(audit_events::document.like(format!("%{sitting}%")));
    let ids: Vec<Option<AnyId>> = load!(conn, events.select(audit_events::subject_id).distinct())?;
    Ok(ids.into_iter().flatten().collect())
}

/// The sittings whose record, minutes or reasons for changes may contain this text, in any version.
pub(super) async fn sittings_naming(
    conn: &mut Conn,
    council: &CouncilCode,
    text: &str,
) -> Result<Vec<AnyId>, StoreError> {
    // Characters that JSON or `LIKE` would escape are replaced by a wildcard.
    let part = format!("%{}%", text.replace(['"', '\\'], "%"));
    let mut sittings = Vec::new();
    for kind in ["sitting", "minutes"] {
        let events = audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            .filter(audit_events::subject_kind.eq(kind))
            .filter(audit_events::document.is_not_null())
            .filter(audit_events::document.like(&part).or(audit_events::why.like(&part)))
            .select(audit_events::document.assume_not_null());
        let documents: Vec<String> = load!(conn, events)?;
        for document in documents {
            let document = serde_json::from_str(&document)?;
            sittings.extend(id_at(&document, "/sittingId").or_else(|| id_at(&document, "/id")));
        }
    }
    Ok(sittings)
}

/// The tasks without a case that may contain this text, in any version.
pub(super) async fn tasks_naming(
    conn: &mut Conn,
    council: &CouncilCode,
    text: &str,
) -> Result<Vec<AnyId>, StoreError> {
    let part = format!("%{}%", text.replace(['"', '\\'], "%"));
    let events = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::subject_kind.eq("action"))
        .filter(audit_events::case_id.is_null())
        .filter(audit_events::document.is_not_null())
        .filter(audit_events::document.like(&part).or(audit_events::why.like(&part)));
    let ids: Vec<Option<AnyId>> = load!(conn, events.select(audit_events::subject_id))?;
    Ok(ids.into_iter().flatten().collect())
}

/// A response that is stored under an idempotency key.
#[derive(Queryable)]
pub(super) struct StoredResponse {
    caller: String,
    operation: String,
    pub(super) key: String,
    pub(super) location: Option<String>,
    pub(super) body: String,
}

/// The stored responses that name one of these ids.
pub(super) async fn response_list_naming(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &Ids,
) -> Result<Vec<StoredResponse>, StoreError> {
    use idempotency_keys::dsl;
    load!(conn, {
        let columns =
            (dsl::caller, dsl::operation, dsl::key, dsl::location, dsl::body.assume_not_null());
        let mut query = dsl::idempotency_keys.select(columns).into_boxed::<Db>();
        for part in ids.iter().map(|id| format!("%{id}%")) {
            query = query.or_filter(dsl::body.like(part.clone()).or(dsl::location.like(part)));
        }
        query.filter(dsl::council.eq(council.as_str())).filter(dsl::body.is_not_null())
    })
}

/// Deletes a stored response.
/// If its idempotency key is a UUID, the key stays and matches no request, so that a retry cannot store the data again.
/// Any other key is deleted, because clients build keys from references and names.
pub(super) async fn response_delete_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    of: &StoredResponse,
) -> Result<(), StoreError> {
    use idempotency_keys::dsl;
    let row = dsl::idempotency_keys.find((council.as_str(), &of.caller, &of.operation, &of.key));
    let nothing = (
        dsl::request_hash.eq(Vec::<u8>::new()),
        dsl::status.eq(None::<i32>),
        dsl::body.eq(None::<String>),
        dsl::location.eq(None::<String>),
        dsl::etag.eq(None::<String>),
    );
    match uuid::Uuid::try_parse(&of.key).is_ok() {
        true => on!(tx, execute(diesel::update(row).set(nothing)))?,
        false => on!(tx, execute(diesel::delete(row)))?,
    };
    Ok(())
}

/// Deletes the rows that only refer to these records: their external ids and, for cases, import issues and fingerprints.
pub(super) async fn links_delete_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    records: &[AnyId],
    cases: &[CaseId],
) -> Result<(), StoreError> {
    let council = council.as_str();
    let refs = external_refs::table
        .filter(external_refs::council.eq(council))
        .filter(external_refs::record_id.eq_any(records));
    on!(tx, execute(diesel::delete(refs)))?;
    if cases.is_empty() {
        return Ok(());
    }
    // Issues are also found by reference, because a row may have been refused before the child had a case.
    let of_cases = cases::table.filter(cases::council.eq(council)).filter(cases::id.eq_any(cases));
    let references: Vec<String> = on!(tx, load(of_cases.select(cases::reference)))?;
    let issues = import_issues::table.filter(import_issues::council.eq(council)).filter(
        import_issues::case_id.eq_any(cases).or(import_issues::reference.eq_any(&references)),
    );
    on!(tx, execute(diesel::delete(issues)))?;
    let earlier = redactions::table
        .filter(redactions::council.eq(council))
        .filter(redactions::case_id.eq_any(cases));
    on!(tx, execute(diesel::update(earlier).set(redactions::fingerprint.eq(None::<String>))))?;
    Ok(())
}

/// Whether the database still holds the files of an import, as it does until the import has ended.
pub(super) async fn import_is_running(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<bool, StoreError> {
    let chunks = import_chunks::table.filter(import_chunks::council.eq(council.as_str()));
    let found: Vec<i64> = load!(conn, chunks.select(import_chunks::seq).limit(1))?;
    Ok(!found.is_empty())
}
