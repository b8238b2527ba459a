//! Stores the minutes of sittings, with all their revisions.
//!
//! Table `minutes`. A unique index prevents two revisions with the same number.

use chrono::NaiveDate;
use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::{Minutes, MinutesStatus};
use crate::store::conn::on;
use crate::store::ids::{MinutesId, SittingId};
use crate::store::keyed::{keep_changed, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::minutes;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = minutes, treat_none_as_null = true, primary_key(council, id))]
struct MinutesRow {
    council: String,
    id: MinutesId,
    sitting_id: SittingId,
    revision: i64,
    status: String,
    content: Document,
    approved_on: Option<NaiveDate>,
    approved_by: Option<String>,
    distributed_on: Option<NaiveDate>,
    details: Document,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

/// Inserts new minutes.
///
/// # Errors
/// [`StoreError::Duplicate`] if the sitting has this revision, or any database error.
pub async fn minutes_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    minutes: &Minutes,
) -> Result<(), StoreError> {
    let row = MinutesRow::of(council, minutes)?;
    on!(tx, execute(Prepared(diesel::insert_into(minutes::table).values(&row))))?;
    Ok(())
}

/// Returns the minutes with this id.
pub async fn minutes_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: MinutesId,
) -> Result<Option<Minutes>, StoreError> {
    let row = row_by_id!(conn, minutes, MinutesRow, council, id);
    row.map(Minutes::try_from).transpose()
}

/// Lists the minutes of a sitting, the first revision first.
pub async fn minutes_list_of_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting_id: SittingId,
) -> Result<Vec<Minutes>, StoreError> {
    let rows: Vec<MinutesRow> = on!(
        conn,
        load(
            minutes::table
                .filter(minutes::council.eq(council.as_str()))
                .filter(minutes::sitting_id.eq(sitting_id))
                .order(minutes::revision.asc())
                .select(MinutesRow::as_select())
        )
    )?;
    rows.into_iter().map(Minutes::try_from).collect()
}

/// Updates minutes if their `version` is still the stored one. Returns them with their new version, or `None` if another
/// request changed them first.
pub async fn minutes_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    minutes: Minutes,
) -> Result<Option<Minutes>, StoreError> {
    let kept = keep_changed!(tx, minutes, council, minutes => MinutesRow::of(council, &minutes)?);
    Ok(kept)
}

impl MinutesRow {
    fn of(council: &CouncilCode, minutes: &Minutes) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: minutes.id,
            sitting_id: minutes.sitting_id,
            revision: minutes.revision,
            status: minutes.status.as_str().to_owned(),
            content: Document::of(&minutes.content)?,
            approved_on: minutes.approved_on,
            approved_by: minutes.approved_by.clone(),
            distributed_on: minutes.distributed_on,
            details: Document::of(&minutes.details)?,
            version: minutes.version,
            created_at: Moment::new(minutes.created_at),
            updated_at: Moment::new(minutes.updated_at),
        })
    }
}

impl TryFrom<MinutesRow> for Minutes {
    type Error = StoreError;

    fn try_from(row: MinutesRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            sitting_id: row.sitting_id,
            revision: row.revision,
            status: MinutesStatus::from_code(&row.status)
                .ok_or(StoreError::Corrupt("the status of minutes"))?,
            content: row.content.read()?,
            approved_on: row.approved_on,
            approved_by: row.approved_by,
            distributed_on: row.distributed_on,
            details: row.details.read()?,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}
