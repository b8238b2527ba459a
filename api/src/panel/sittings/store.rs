//! Stores sittings, with their sessions, chairs and deadlines.
//!
//! Table `sittings`. A sitting keeps its id when it is moved, and is kept when it is cancelled.

use chrono::NaiveDate;
use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::{Code, CouncilCode};

use super::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use crate::store::columns::{code, time, time_text};
use crate::store::conn::on;
use crate::store::ids::SittingId;
use crate::store::keyed::{keep_changed, row_by_id};
use crate::store::keyset::{after, before};
use crate::store::prepared::Prepared;
use crate::store::schema::sittings;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = sittings, treat_none_as_null = true, primary_key(council, id))]
struct SittingRow {
    council: String,
    id: SittingId,
    panel: String,
    held_on: NaiveDate,
    starts_at: Option<String>,
    ends_at: Option<String>,
    sessions: Document,
    chair_role: Option<String>,
    location: Option<String>,
    status: String,
    off_pattern: bool,
    off_pattern_reason: Option<String>,
    moved_from: Option<NaiveDate>,
    deadlines: Document,
    details: Document,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    capacity: Option<i64>,
    slot_minutes: Option<i64>,
}

/// Inserts a new sitting.
pub async fn sitting_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    sitting: &Sitting,
) -> Result<(), StoreError> {
    let row = SittingRow::of(council, sitting)?;
    on!(tx, execute(Prepared(diesel::insert_into(sittings::table).values(&row))))?;
    Ok(())
}

/// Returns the sitting with this id.
pub async fn sitting_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: SittingId,
) -> Result<Option<Sitting>, StoreError> {
    let row = row_by_id!(conn, sittings, SittingRow, council, id);
    row.map(Sitting::try_from).transpose()
}

/// Updates a sitting if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
pub async fn sitting_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    sitting: Sitting,
) -> Result<Option<Sitting>, StoreError> {
    let kept = keep_changed!(tx, sittings, council, sitting => SittingRow::of(council, &sitting)?);
    Ok(kept)
}

/// Locks a sitting until the end of the transaction. This serialises changes to its bookings, attendance and decisions.
///
/// On PostgreSQL an update without changes locks the row; SQLite allows only one writer.
pub async fn sitting_lock_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: SittingId,
) -> Result<(), StoreError> {
    let row = sittings::table.find((council.as_str(), id));
    on!(tx, execute(Prepared(diesel::update(row).set(sittings::version.eq(sittings::version)))))?;
    Ok(())
}

/// Lists sittings in date order.
pub async fn sitting_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &SittingFilter,
    page: SittingPage<'_>,
) -> Result<Vec<Sitting>, StoreError> {
    use sittings::dsl;
    let status: Vec<&str> = filter.status.iter().map(|status| status.as_str()).collect();
    let rows: Vec<SittingRow> = on!(
        conn,
        load({
            let mut query = dsl::sittings
                .filter(dsl::council.eq(council.as_str()))
                .select(SittingRow::as_select())
                .limit(page.limit)
                .into_boxed::<Db>();
            if let Some(from) = filter.from {
                query = query.filter(dsl::held_on.ge(from));
            }
            if let Some(to) = filter.to {
                query = query.filter(dsl::held_on.le(to));
            }
            if let Some(panel) = &filter.panel {
                query = query.filter(dsl::panel.eq(panel.as_str()));
            }
            if !status.is_empty() {
                query = query.filter(dsl::status.eq_any(&status));
            }
            if page.descending {
                if let Some((day, id)) = page.after {
                    query = query.filter(before((dsl::held_on, dsl::id), (day, id)));
                }
                query.order((dsl::held_on.desc(), dsl::id.desc()))
            } else {
                if let Some((day, id)) = page.after {
                    query = query.filter(after((dsl::held_on, dsl::id), (day, id)));
                }
                query.order((dsl::held_on.asc(), dsl::id.asc()))
            }
        })
    )?;
    rows.into_iter().map(Sitting::try_from).collect()
}

impl SittingRow {
    fn of(council: &CouncilCode, sitting: &Sitting) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: sitting.id,
            panel: sitting.panel.to_string(),
            held_on: sitting.held_on,
            starts_at: sitting.starts_at.map(time_text),
            ends_at: sitting.ends_at.map(time_text),
            sessions: Document::of(&sitting.sessions)?,
            chair_role: sitting.chair_role.as_ref().map(Code::to_string),
            location: sitting.location.clone(),
            status: sitting.status.as_str().to_owned(),
            off_pattern: sitting.off_pattern,
            off_pattern_reason: sitting.off_pattern_reason.clone(),
            moved_from: sitting.moved_from,
            deadlines: Document::of(&sitting.deadlines)?,
            details: Document::of(&sitting.details)?,
            version: sitting.version,
            created_at: Moment::new(sitting.created_at),
            updated_at: Moment::new(sitting.updated_at),
            capacity: sitting.capacity.map(i64::from),
            slot_minutes: sitting.slot_minutes.map(i64::from),
        })
    }
}

impl TryFrom<SittingRow> for Sitting {
    type Error = StoreError;

    fn try_from(row: SittingRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            panel: code(row.panel)?,
            held_on: row.held_on,
            starts_at: row.starts_at.map(|text| time(&text)).transpose()?,
            ends_at: row.ends_at.map(|text| time(&text)).transpose()?,
            sessions: row.sessions.read()?,
            capacity: row.capacity.and_then(|count| count.try_into().ok()),
            slot_minutes: row.slot_minutes.and_then(|count| count.try_into().ok()),
            chair_role: row.chair_role.map(code).transpose()?,
            location: row.location,
            status: SittingStatus::from_code(&row.status)
                .ok_or(StoreError::Corrupt("a sitting's status"))?,
            off_pattern: row.off_pattern,
            off_pattern_reason: row.off_pattern_reason,
            moved_from: row.moved_from,
            deadlines: row.deadlines.read()?,
            details: row.details.read()?,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}
