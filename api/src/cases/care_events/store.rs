//! Stores care events: dated records of several kinds.
//!
//! Table `care_events`; an import recognises its own records by `source_key`. Incorrect records are marked as
//! withdrawn; nothing is deleted.

use super::record::CareEvent;
use chrono::NaiveDate;
use diesel::sql_types::{BigInt, Date, Nullable, Text};
use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use crate::store::bulk::{columns, replacement};
use crate::store::conn::on;
use crate::store::ids::{CareEventId, CaseId};
use crate::store::prepared::Prepared;
use crate::store::schema::care_events;
use crate::store::types::{JsonDoc, Stamp, Uid};
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = care_events, treat_none_as_null = true, primary_key(council, id))]
struct CareEventRow {
    council: String,
    id: CareEventId,
    case_id: CaseId,
    kind: String,
    started_on: Option<NaiveDate>,
    ended_on: Option<NaiveDate>,
    details: Document,
    source: String,
    source_key: Option<String>,
    withdrawn_on: Option<NaiveDate>,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

/// Inserts new events of one or more cases.
///
/// # Errors
/// [`StoreError::MissingReference`] if a case does not exist, [`StoreError::Duplicate`] if a case has an event with the
/// same source key, or any database error.
pub async fn care_event_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    events: &[CareEvent],
) -> Result<(), StoreError> {
    if events.is_empty() {
        return Ok(());
    }
    let rows = events.iter().map(|event| CareEventRow::of(council, event));
    match tx.either() {
        Conn::Pg(shared) => {
            let insert = Prepared(Columns::of(rows).insert());
            diesel_async::RunQueryDsl::execute(insert, &mut shared.diesel()).await?;
        }
        Conn::Sqlite(sqlite) => {
            for row in rows {
                let insert = Prepared(diesel::insert_into(care_events::table).values(&row));
                sqlite.run(insert)?;
            }
        }
    }
    Ok(())
}

/// Updates events that already have their new versions. Returns whether every event replaced its previous version; if
/// not, another request changed one first and the transaction must be rolled back.
pub async fn care_event_update_all_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    events: &[CareEvent],
) -> Result<bool, StoreError> {
    if events.is_empty() {
        return Ok(true);
    }
    let rows = events.iter().map(|event| CareEventRow::of(council, event));
    let count = match tx.either() {
        Conn::Pg(shared) => {
            let text = replacement("care_events", Columns::NAMES);
            let update = Prepared(Columns::of(rows).bound(text));
            diesel_async::RunQueryDsl::execute(update, &mut shared.diesel()).await?
        }
        Conn::Sqlite(sqlite) => {
            let mut count = 0;
            for row in rows {
                let stored = care_events::table
                    .find((council.as_str(), row.id))
                    .filter(care_events::version.eq(row.version - 1));
                let update = Prepared(diesel::update(stored).set(&row));
                count += sqlite.run(update)?;
            }
            count
        }
    };
    Ok(count == events.len())
}

columns! {
    Columns of CareEventRow in "care_events" {
        council: Text => String,
        id: Uid => CareEventId,
        case_id: Uid => CaseId,
        kind: Text => String,
        started_on: Nullable<Date> => Option<NaiveDate>,
        ended_on: Nullable<Date> => Option<NaiveDate>,
        details: JsonDoc => Document,
        source: Text => String,
        source_key: Nullable<Text> => Option<String>,
        withdrawn_on: Nullable<Date> => Option<NaiveDate>,
        version: BigInt => i64,
        created_at: Stamp => Moment,
        updated_at: Stamp => Moment,
    }
}

/// Returns the event with this id if it belongs to the case.
pub async fn care_event_get(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    id: CareEventId,
) -> Result<Option<CareEvent>, StoreError> {
    let row: Option<CareEventRow> = on!(
        conn,
        get_result(
            care_events::table
                .find((council.as_str(), id))
                .filter(care_events::case_id.eq(case_id))
                .select(CareEventRow::as_select())
        )
    )
    .optional()?;
    Ok(row.map(CareEvent::from))
}

/// Lists the events of a case in the order in which they were recorded.
pub async fn care_event_list(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    kinds: &[String],
    after: Option<CareEventId>,
    limit: i64,
) -> Result<Vec<CareEvent>, StoreError> {
    let rows: Vec<CareEventRow> = on!(
        conn,
        load({
            let mut query = care_events::table
                .filter(care_events::council.eq(council.as_str()))
                .filter(care_events::case_id.eq(case_id))
                .order(care_events::id.asc())
                .limit(limit)
                .select(CareEventRow::as_select())
                .into_boxed::<Db>();
            if !kinds.is_empty() {
                query = query.filter(care_events::kind.eq_any(kinds));
            }
            if let Some(after) = after {
                query = query.filter(care_events::id.gt(after));
            }
            query
        })
    )?;
    Ok(rows.into_iter().map(CareEvent::from).collect())
}

/// Lists the events of several cases that are not withdrawn, grouped by case.
pub async fn care_event_list_for_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<CareEvent>, StoreError> {
    let mut events = care_event_list_with_withdrawn(conn, council, cases).await?;
    events.retain(|event| event.withdrawn_on.is_none());
    Ok(events)
}

/// The same, including withdrawn events.
pub(crate) async fn care_event_list_with_withdrawn(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<CareEvent>, StoreError> {
    let mut events = Vec::new();
    for chunk in cases.chunks(1_000) {
        let rows: Vec<CareEventRow> = on!(
            conn,
            load(
                care_events::table
                    .filter(care_events::council.eq(council.as_str()))
                    .filter(care_events::case_id.eq_any(chunk))
                    .order((care_events::case_id.asc(), care_events::id.asc()))
                    .select(CareEventRow::as_select())
            )
        )?;
        events.extend(rows.into_iter().map(CareEvent::from));
    }
    Ok(events)
}

/// Lists the events of several cases from one source, including withdrawn ones; imports compare their records with
/// them.
pub async fn care_event_list_of_source(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    source: &str,
) -> Result<Vec<CareEvent>, StoreError> {
    let rows: Vec<CareEventRow> = on!(
        conn,
        load(
            care_events::table
                .filter(care_events::council.eq(council.as_str()))
                .filter(care_events::case_id.eq_any(cases))
                .filter(care_events::source.eq(source))
                .order((care_events::case_id.asc(), care_events::id.asc()))
                .select(CareEventRow::as_select())
        )
    )?;
    Ok(rows.into_iter().map(CareEvent::from).collect())
}

/// Updates an event if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
pub async fn care_event_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    event: CareEvent,
) -> Result<Option<CareEvent>, StoreError> {
    let stored = care_events::table
        .find((council.as_str(), event.id))
        .filter(care_events::case_id.eq(event.case_id))
        .filter(care_events::version.eq(event.version));
    let changed = CareEvent { version: event.version + 1, ..event };
    let row = CareEventRow::of(council, &changed);
    let count = on!(tx, execute(Prepared(diesel::update(stored).set(&row))))?;
    Ok((count == 1).then_some(changed))
}

impl CareEventRow {
    fn of(council: &CouncilCode, event: &CareEvent) -> Self {
        Self {
            council: council.to_string(),
            id: event.id,
            case_id: event.case_id,
            kind: event.kind.clone(),
            started_on: event.started_on,
            ended_on: event.ended_on,
            details: Document(event.details.clone()),
            source: event.source.clone(),
            source_key: event.source_key.clone(),
            withdrawn_on: event.withdrawn_on,
            version: event.version,
            created_at: Moment::new(event.created_at),
            updated_at: Moment::new(event.updated_at),
        }
    }
}

impl From<CareEventRow> for CareEvent {
    fn from(row: CareEventRow) -> Self {
        Self {
            id: row.id,
            case_id: row.case_id,
            kind: row.kind,
            started_on: row.started_on,
            ended_on: row.ended_on,
            details: row.details.0,
            source: row.source,
            source_key: row.source_key,
            withdrawn_on: row.withdrawn_on,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        }
    }
}
