//! Stores cases: one for each child that a council brings to its panels.
//!
//! Table `cases`; the council's reference is unique within the council. Names are stored twice: as written, and folded
//! for searching and sorting.

use chrono::NaiveDate;
use diesel::sql_types::{BigInt, Bool, Date, Nullable, Text};
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, OptionalExtension as _,
    QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::{Case, CaseScope, CaseStatus};
pub use super::record::{CaseCursor, CaseFilter, CasePage, CaseSort};
pub use super::store_list::case_list;
use crate::store::bulk::{columns, replacement};
use crate::store::conn::on;
use crate::store::ids::CaseId;
use crate::store::keyed::{keep_changed, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::{attendance, bookings, cases};
use crate::store::types::{JsonDoc, Stamp, Uid};
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = cases, treat_none_as_null = true, primary_key(council, id))]
pub(crate) struct CaseRow {
    council: String,
    id: CaseId,
    reference: String,
    given_name: Option<String>,
    family_name: Option<String>,
    given_name_key: String,
    family_name_key: String,
    date_of_birth: Option<NaiveDate>,
    sex: Option<String>,
    social_worker: Option<String>,
    team: Option<String>,
    service: Option<String>,
    status: String,
    closed_on: Option<NaiveDate>,
    closed_reason: Option<String>,
    source: String,
    details: Document,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    restricted: bool,
}

/// Inserts a new case.
///
/// # Errors
/// [`StoreError::Duplicate`] if the council has a case with this reference, or any database error.
pub async fn case_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    case: &Case,
) -> Result<(), StoreError> {
    let row = CaseRow::of(council, case);
    on!(tx, execute(Prepared(diesel::insert_into(cases::table).values(&row))))?;
    Ok(())
}

/// Returns the case with this id if it is within the scope.
pub async fn case_get(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    id: CaseId,
) -> Result<Option<Case>, StoreError> {
    let row = row_by_id!(conn, cases, CaseRow, council, id);
    let Some(case) = row.map(Case::try_from).transpose()? else {
        return Ok(None);
    };
    Ok(case_is_visible(conn, council, scope, &case).await?.then_some(case))
}

/// Returns the cases whose references match one of the keys, ignoring leading zeros and letter case, in no particular
/// order. Each key is an [`index_key`].
pub async fn case_list_by_index_keys(
    conn: &mut Conn,
    council: &CouncilCode,
    keys: &[String],
) -> Result<Vec<Case>, StoreError> {
    // Must match the expression of the index.
    let key = || diesel::dsl::sql::<Text>("lower(ltrim(reference, '0'))");
    let mut found = Vec::new();
    for chunk in keys.chunks(1_000) {
        let rows: Vec<CaseRow> = on!(
            conn,
            load(
                cases::table
                    .filter(cases::council.eq(council.as_str()))
                    .filter(key().eq_any(chunk))
                    .select(CaseRow::as_select())
            )
        )?;
        for row in rows {
            found.push(Case::try_from(row)?);
        }
    }
    Ok(found)
}

/// The key of a reference in the index of cases. References of different children can have the same key.
#[must_use]
pub fn index_key(reference: &str) -> String {
    reference.trim_start_matches('0').to_ascii_lowercase()
}

/// Returns the case with this reference, if there is one.
pub async fn case_find_by_reference(
    conn: &mut Conn,
    council: &CouncilCode,
    reference: &str,
) -> Result<Option<Case>, StoreError> {
    let row: Option<CaseRow> = on!(
        conn,
        get_result(
            cases::table
                .filter(cases::council.eq(council.as_str()))
                .filter(cases::reference.eq(reference))
                .select(CaseRow::as_select())
        )
    )
    .optional()?;
    row.map(Case::try_from).transpose()
}

/// Whether a case, in the state given here, is within the scope.
pub async fn case_is_visible(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    case: &Case,
) -> Result<bool, StoreError> {
    if scope.hidden.contains(&case.id) {
        return Ok(false);
    }
    let own = scope.worker.is_some() && case.social_worker == scope.worker;
    let of_team = case.team.as_ref().is_some_and(|team| scope.teams.contains(team));
    if scope.all || own || of_team || scope.cases.contains(&case.id) {
        return Ok(true);
    }
    let Some(person) = &scope.person else {
        return Ok(false);
    };
    let booked: bool = on!(
        conn,
        get_result(diesel::select(diesel::dsl::exists(
            bookings::table
                .inner_join(
                    attendance::table.on(attendance::council
                        .eq(bookings::council)
                        .and(attendance::sitting_id.eq(bookings::sitting_id)))
                )
                .filter(bookings::council.eq(council.as_str()))
                .filter(bookings::case_id.eq(case.id))
                .filter(attendance::person_ref.eq(person))
        )))
    )?;
    Ok(booked)
}

/// Updates a case if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
///
/// # Errors
/// [`StoreError::Duplicate`] if another case has the new reference, or any database error.
pub async fn case_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    case: Case,
) -> Result<Option<Case>, StoreError> {
    let kept = keep_changed!(tx, cases, council, case => CaseRow::of(council, &case));
    Ok(kept)
}

/// Locks a case until the end of the transaction, so that it is not closed in the meantime. Returns its status.
///
/// On PostgreSQL an update without changes locks the row; SQLite allows only one writer.
pub async fn case_lock_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: CaseId,
) -> Result<Option<CaseStatus>, StoreError> {
    let row = || cases::table.find((council.as_str(), id));
    on!(tx, execute(Prepared(diesel::update(row()).set(cases::version.eq(cases::version)))))?;
    let status: Option<String> = on!(tx, get_result(row().select(cases::status))).optional()?;
    let known = |text: String| CaseStatus::from_code(&text);
    status.map(|text| known(text).ok_or(StoreError::Corrupt("a case's status"))).transpose()
}

/// Inserts new cases.
///
/// # Errors
/// [`StoreError::Duplicate`] if the council has a case with one of these references, or any database error.
pub async fn case_create_all_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    cases: &[Case],
) -> Result<(), StoreError> {
    if cases.is_empty() {
        return Ok(());
    }
    let rows = cases.iter().map(|case| CaseRow::of(council, case));
    match tx.either() {
        Conn::Pg(shared) => {
            let insert = Prepared(Columns::of(rows).insert());
            diesel_async::RunQueryDsl::execute(insert, &mut shared.diesel()).await?;
        }
        Conn::Sqlite(sqlite) => {
            for row in rows {
                let insert = Prepared(diesel::insert_into(cases::table).values(&row));
                sqlite.run(insert)?;
            }
        }
    }
    Ok(())
}

/// Updates cases that already have their new versions. Returns whether every case replaced its previous version; if
/// not, another request changed one first and the transaction must be rolled back.
pub async fn case_update_all_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    cases: &[Case],
) -> Result<bool, StoreError> {
    if cases.is_empty() {
        return Ok(true);
    }
    let rows = cases.iter().map(|case| CaseRow::of(council, case));
    let count = match tx.either() {
        Conn::Pg(shared) => {
            let text = replacement("cases", Columns::NAMES);
            let update = Prepared(Columns::of(rows).bound(text));
            diesel_async::RunQueryDsl::execute(update, &mut shared.diesel()).await?
        }
        Conn::Sqlite(sqlite) => {
            let mut count = 0;
            for row in rows {
                let stored = cases::table
                    .find((council.as_str(), row.id))
                    .filter(cases::version.eq(row.version - 1));
                let update = Prepared(diesel::update(stored).set(&row));
                count += sqlite.run(update)?;
            }
            count
        }
    };
    Ok(count == cases.len())
}

columns! {
    Columns of CaseRow in "cases" {
        council: Text => String,
        id: Uid => CaseId,
        reference: Text => String,
        given_name: Nullable<Text> => Option<String>,
        family_name: Nullable<Text> => Option<String>,
        given_name_key: Text => String,
        family_name_key: Text => String,
        date_of_birth: Nullable<Date> => Option<NaiveDate>,
        sex: Nullable<Text> => Option<String>,
        social_worker: Nullable<Text> => Option<String>,
        team: Nullable<Text> => Option<String>,
        service: Nullable<Text> => Option<String>,
        status: Text => String,
        closed_on: Nullable<Date> => Option<NaiveDate>,
        closed_reason: Nullable<Text> => Option<String>,
        source: Text => String,
        details: JsonDoc => Document,
        version: BigInt => i64,
        created_at: Stamp => Moment,
        updated_at: Stamp => Moment,
        restricted: Bool => bool,
    }
}

/// A name in the form used for searching and sorting.
pub(crate) fn folded(name: Option<&str>) -> String {
    name.map(|name| name.trim().to_lowercase()).unwrap_or_default()
}

impl CaseRow {
    fn of(council: &CouncilCode, case: &Case) -> Self {
        Self {
            council: council.to_string(),
            id: case.id,
            reference: case.reference.clone(),
            given_name: case.given_name.clone(),
            family_name: case.family_name.clone(),
            given_name_key: folded(case.given_name.as_deref()),
            family_name_key: folded(case.family_name.as_deref()),
            date_of_birth: case.date_of_birth,
            sex: case.sex.clone(),
            social_worker: case.social_worker.clone(),
            team: case.team.clone(),
            service: case.service.clone(),
            status: case.status.as_str().to_owned(),
            closed_on: case.closed_on,
            closed_reason: case.closed_reason.clone(),
            source: case.source.clone(),
            details: Document(case.details.clone()),
            version: case.version,
            created_at: Moment::new(case.created_at),
            updated_at: Moment::new(case.updated_at),
            restricted: case.restricted,
        }
    }
}

impl TryFrom<CaseRow> for Case {
    type Error = StoreError;

    fn try_from(row: CaseRow) -> Result<Self, StoreError> {
        let status = match row.status.as_str() {
            "open" => CaseStatus::Open,
            "closed" => CaseStatus::Closed,
            _ => return Err(StoreError::Corrupt("a case's status")),
        };
        Ok(Self {
            id: row.id,
            reference: row.reference,
            given_name: row.given_name,
            family_name: row.family_name,
            date_of_birth: row.date_of_birth,
            sex: row.sex,
            social_worker: row.social_worker,
            team: row.team,
            service: row.service,
            status,
            closed_on: row.closed_on,
            closed_reason: row.closed_reason,
            source: row.source,
            details: row.details.0,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
            restricted: row.restricted,
        })
    }
}
