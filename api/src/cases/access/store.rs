//! Stores who has access to restricted cases.
//!
//! Table `case_access`. Access that ended is kept.

use chrono::{DateTime, Utc};
use diesel::{
    BoolExpressionMethods as _, CombineDsl as _, ExpressionMethods as _, OptionalExtension as _,
    QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::{AccessFilter, CaseAccess};
use crate::store::conn::on;
use crate::store::ids::{CaseAccessId, CaseId};
use crate::store::keyed::{keep_changed, page_by_id, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::{case_access, cases};
use crate::store::{Conn, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = case_access, treat_none_as_null = true, primary_key(council, id))]
struct AccessRow {
    council: String,
    id: CaseAccessId,
    case_id: CaseId,
    person: String,
    reason: String,
    emergency: bool,
    excluded: bool,
    granted_by: String,
    until_at: Option<Moment>,
    revoked_at: Option<Moment>,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

/// The ids of the cases in a person's rows that apply at a time.
macro_rules! current_of {
    ($council:expr, $person:expr, $now:expr) => {
        case_access::table
            .filter(case_access::council.eq($council.as_str()))
            .filter(case_access::person.eq($person))
            .filter(case_access::revoked_at.is_null())
            .filter(case_access::until_at.is_null().or(case_access::until_at.gt(Moment::new($now))))
            .select(case_access::case_id)
    };
}

/// Returns the restricted cases to which a person has no access at this time, and the cases from which they are excluded.
pub async fn hidden_case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    now: DateTime<Utc>,
) -> Result<Vec<CaseId>, StoreError> {
    hidden_case_ids_with(conn, council, person, now, true).await
}

/// The same; access that was taken in an emergency counts only `with_emergency`.
pub(crate) async fn hidden_case_ids_with(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    now: DateTime<Utc>,
    with_emergency: bool,
) -> Result<Vec<CaseId>, StoreError> {
    let ids: Vec<CaseId> = on!(
        conn,
        load({
            let counts =
                case_access::emergency.eq(false).or(case_access::emergency.eq(with_emergency));
            cases::table
                .filter(cases::council.eq(council.as_str()))
                .filter(cases::restricted)
                .filter(cases::id.ne_all(current_of!(council, person, now).filter(counts)))
                .select(cases::id)
                .union_all(current_of!(council, person, now).filter(case_access::excluded))
        })
    )?;
    Ok(ids)
}

/// Returns the cases from which a person is excluded at this time.
pub async fn excluded_case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    now: DateTime<Utc>,
) -> Result<Vec<CaseId>, StoreError> {
    let ids: Vec<CaseId> =
        on!(conn, load(current_of!(council, person, now).filter(case_access::excluded)))?;
    Ok(ids)
}

/// Inserts a new access.
pub async fn case_access_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    access: &CaseAccess,
) -> Result<(), StoreError> {
    let row = AccessRow::of(council, access);
    on!(tx, execute(Prepared(diesel::insert_into(case_access::table).values(&row))))?;
    Ok(())
}

/// Returns the access with this id.
pub async fn case_access_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseAccessId,
) -> Result<Option<CaseAccess>, StoreError> {
    let row = row_by_id!(conn, case_access, AccessRow, council, id);
    Ok(row.map(CaseAccess::from))
}

/// Updates an access if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
pub async fn case_access_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    access: CaseAccess,
) -> Result<Option<CaseAccess>, StoreError> {
    let kept = keep_changed!(tx, case_access, council, access => AccessRow::of(council, &access));
    Ok(kept)
}

/// Lists accesses, oldest first.
pub async fn case_access_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &AccessFilter,
    after: Option<CaseAccessId>,
    limit: i64,
) -> Result<Vec<CaseAccess>, StoreError> {
    use case_access::dsl;
    let rows: Vec<AccessRow> = on!(
        conn,
        load({
            let mut query = page_by_id!(case_access, AccessRow, council, after, limit);
            if let Some(case_id) = filter.case_id {
                query = query.filter(dsl::case_id.eq(case_id));
            }
            if let Some(person) = &filter.person {
                query = query.filter(dsl::person.eq(person));
            }
            if let Some(emergency) = filter.emergency {
                query = query.filter(dsl::emergency.eq(emergency));
            }
            if let Some(excluded) = filter.excluded {
                query = query.filter(dsl::excluded.eq(excluded));
            }
            if !filter.hidden.is_empty() {
                query = query.filter(dsl::case_id.ne_all(&filter.hidden));
            }
            query
        })
    )?;
    Ok(rows.into_iter().map(CaseAccess::from).collect())
}

impl AccessRow {
    fn of(council: &CouncilCode, access: &CaseAccess) -> Self {
        Self {
            council: council.to_string(),
            id: access.id,
            case_id: access.case_id,
            person: access.person.clone(),
            reason: access.reason.clone(),
            emergency: access.emergency,
            excluded: access.excluded,
            granted_by: access.granted_by.clone(),
            until_at: access.until_at.map(Moment::new),
            revoked_at: access.revoked_at.map(Moment::new),
            version: access.version,
            created_at: Moment::new(access.created_at),
            updated_at: Moment::new(access.updated_at),
        }
    }
}

impl From<AccessRow> for CaseAccess {
    fn from(row: AccessRow) -> Self {
        Self {
            id: row.id,
            case_id: row.case_id,
            person: row.person,
            reason: row.reason,
            emergency: row.emergency,
            excluded: row.excluded,
            granted_by: row.granted_by,
            until_at: row.until_at.map(Moment::utc),
            revoked_at: row.revoked_at.map(Moment::utc),
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        }
    }
}
