//! Stores tracker entries: section, date of joining, content, feedback and moves.
//!
//! Table `tracker_entries`. A child is in one section of a tracker at a time; entries of children who have left are
//! kept.

use chrono::NaiveDate;
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, OptionalExtension as _,
    QueryDsl as _, SelectableHelper as _,
};
use permanence_core::{Code, CouncilCode};

use super::record::{EntryFilter, TrackerEntry};
use crate::cases::record::CaseScope;
use crate::cases::store_scope::within_reach;
use crate::policy::judged_by::JudgedBy;
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{CaseId, TrackerEntryId};
use crate::store::keyed::{keep_changed, page_by_id, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::tracker_entries;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = tracker_entries, treat_none_as_null = true, primary_key(council, id))]
struct TrackerEntryRow {
    council: String,
    id: TrackerEntryId,
    tracker: String,
    section: Option<String>,
    lead: Option<String>,
    case_id: CaseId,
    joined_on: NaiveDate,
    added_by: Option<String>,
    left_on: Option<NaiveDate>,
    content: Document,
    feedback: Document,
    moves: Document,
    edition: String,
    plugin_id: String,
    plugin_version: String,
    plugin_digest: String,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

/// Inserts a new entry.
///
/// # Errors
/// [`StoreError::Duplicate`] if the child is already on the tracker, or any database error.
pub async fn tracker_entry_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    entry: &TrackerEntry,
) -> Result<(), StoreError> {
    let row = TrackerEntryRow::of(council, entry)?;
    on!(tx, execute(Prepared(diesel::insert_into(tracker_entries::table).values(&row))))?;
    Ok(())
}

/// Returns the entry with this id.
pub async fn tracker_entry_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: TrackerEntryId,
) -> Result<Option<TrackerEntry>, StoreError> {
    let row = row_by_id!(conn, tracker_entries, TrackerEntryRow, council, id);
    row.map(TrackerEntry::try_from).transpose()
}

/// Updates an entry if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
pub async fn tracker_entry_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    entry: TrackerEntry,
) -> Result<Option<TrackerEntry>, StoreError> {
    let kept =
        keep_changed!(tx, tracker_entries, council, entry => TrackerEntryRow::of(council, &entry)?);
    Ok(kept)
}

/// Lists entries for cases within the scope, oldest first.
pub async fn tracker_entry_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &EntryFilter,
    after: Option<TrackerEntryId>,
    limit: i64,
) -> Result<Vec<TrackerEntry>, StoreError> {
    use tracker_entries::dsl;
    let sections: Vec<&str> = filter.sections.iter().map(Code::as_str).collect();
    let rows: Vec<TrackerEntryRow> = on!(
        conn,
        load({
            let mut query = page_by_id!(tracker_entries, TrackerEntryRow, council, after, limit);
            within_reach!(query, dsl::case_id, council, scope);
            if let Some(tracker) = &filter.tracker {
                query = query.filter(dsl::tracker.eq(tracker.as_str()));
            }
            if !sections.is_empty() {
                query = query.filter(dsl::section.eq_any(&sections));
            }
            if let Some(case_id) = filter.case_id {
                query = query.filter(dsl::case_id.eq(case_id));
            }
            if !filter.left {
                query = query.filter(dsl::left_on.is_null());
            }
            query
        })
    )?;
    rows.into_iter().map(TrackerEntry::try_from).collect()
}

/// Counts the entries in each section of each tracker, among the cases within the scope.
pub async fn tracker_entry_counts(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    case_id: Option<CaseId>,
) -> Result<Vec<(String, Option<String>, i64)>, StoreError> {
    use tracker_entries::dsl;
    Ok(on!(
        conn,
        load({
            let mut query = dsl::tracker_entries
                .group_by((dsl::tracker, dsl::section))
                .select((dsl::tracker, dsl::section, diesel::dsl::count_star()))
                .filter(dsl::council.eq(council.as_str()))
                .filter(dsl::left_on.is_null())
                .into_boxed::<Db>();
            within_reach!(query, dsl::case_id, council, scope);
            if let Some(case_id) = case_id {
                query = query.filter(dsl::case_id.eq(case_id));
            }
            query
        })
    )?)
}

impl TrackerEntryRow {
    fn of(council: &CouncilCode, entry: &TrackerEntry) -> Result<Self, StoreError> {
        let judged_by = entry.judged_by.clone();
        Ok(Self {
            council: council.to_string(),
            id: entry.id,
            tracker: entry.tracker.to_string(),
            section: entry.section.as_ref().map(Code::to_string),
            lead: entry.lead.as_ref().map(Code::to_string),
            case_id: entry.case_id,
            joined_on: entry.joined_on,
            added_by: entry.added_by.as_ref().map(Code::to_string),
            left_on: entry.left_on,
            content: Document::of(&entry.content)?,
            feedback: Document::of(&entry.feedback)?,
            moves: Document::of(&entry.moves)?,
            edition: judged_by.edition,
            plugin_id: judged_by.plugin_id,
            plugin_version: judged_by.plugin_version,
            plugin_digest: judged_by.plugin_digest,
            version: entry.version,
            created_at: Moment::new(entry.created_at),
            updated_at: Moment::new(entry.updated_at),
        })
    }
}

impl TryFrom<TrackerEntryRow> for TrackerEntry {
    type Error = StoreError;

    fn try_from(row: TrackerEntryRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            tracker: code(row.tracker)?,
            section: row.section.map(code).transpose()?,
            lead: row.lead.map(code).transpose()?,
            case_id: row.case_id,
            joined_on: row.joined_on,
            added_by: row.added_by.map(code).transpose()?,
            left_on: row.left_on,
            content: row.content.read()?,
            feedback: row.feedback.read()?,
            moves: row.moves.read()?,
            judged_by: JudgedBy {
                edition: row.edition,
                plugin_id: row.plugin_id,
                plugin_version: row.plugin_version,
                plugin_digest: row.plugin_digest,
            },
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}
