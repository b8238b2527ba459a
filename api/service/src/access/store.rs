//! The queries that decide which cases a person may see.

use std::collections::{HashMap, HashSet};

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use futures_util::future::BoxFuture;
use permanence_core::CouncilCode;
use permanence_core::case::CaseStatus;
use permanence_store::ids::CaseId;
use permanence_store::schema::{attendance, case_access, cases, external_refs};
use permanence_store::{CaseScope, Conn, StoreError, load, on, row, within_scope};

use super::record::CaseAccess;
use crate::records::Attendance;

row! {
    AttendanceRow(Attendance) in attendance {
        key { id }
        fields {
            sitting_id, booking_id, role, mode, capacity, person_ref, substitute_for, details,
            version, created_at, updated_at,
        }
    }
}

/// Returns the cases from which a person is excluded at this time.
pub async fn excluded_case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    now: DateTime<Utc>,
) -> Result<Vec<CaseId>, StoreError> {
    let exclusions = case_access::table
        .filter(case_access::council.eq(council.as_str()))
        .filter(case_access::person.eq(person))
        .filter(case_access::excluded);
    let all: Vec<CaseAccess> = on!(conn, load(exclusions.select(CaseAccess::as_select())))?;
    let ids = all.iter().filter(|it| it.is_current(now)).map(|it| it.case_id).collect();
    with_duplicates(conn, council, ids).await
}

/// The kind of the rows in `external_refs` that give the id of a merged duplicate to the case into which it was merged.
pub const MERGED_CASE: &str = "merged_case";

/// A merged duplicate is hidden exactly when the remaining case is, because its history is about the same child.
pub(super) async fn with_duplicates(
    conn: &mut Conn,
    council: &CouncilCode,
    mut hidden: Vec<CaseId>,
) -> Result<Vec<CaseId>, StoreError> {
    if hidden.is_empty() {
        return Ok(hidden);
    }
    let links = remaining_cases(conn, council).await?;
    hidden.retain(|id| !links.contains_key(id));
    let duplicates = links.iter().filter(|(_, remaining)| hidden.contains(remaining));
    let duplicates: Vec<CaseId> = duplicates.map(|(id, _)| *id).collect();
    hidden.extend(duplicates);
    Ok(hidden)
}

/// The case that remains of each merged duplicate.
pub(super) async fn remaining_cases(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<HashMap<CaseId, CaseId>, StoreError> {
    let merges = external_refs::table
        .filter(external_refs::council.eq(council.as_str()))
        .filter(external_refs::kind.eq(MERGED_CASE))
        .select((external_refs::external_id, external_refs::record_id));
    let rows: Vec<(String, CaseId)> = load!(conn, merges)?;
    let links = rows.into_iter().filter_map(|(id, into)| Some((id.parse().ok()?, into)));
    let links: HashMap<CaseId, CaseId> = links.collect();
    let with_last = |id: &CaseId| {
        let chain = std::iter::successors(Some(*id), |id| links.get(id).copied());
        Some((*id, chain.take(links.len() + 1).last()?))
    };
    Ok(links.keys().filter_map(with_last).collect())
}

/// Filters case ids to those within a scope.
pub fn case_ids_within<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    scope: &'a CaseScope,
    ids: &'a [CaseId],
) -> BoxFuture<'a, Result<Vec<CaseId>, StoreError>> {
    Box::pin(async move {
        load!(conn, {
            let mut query = cases::table
                .filter(cases::council.eq(council.as_str()))
                .filter(cases::id.eq_any(ids))
                .select(cases::id)
                .into_boxed::<Db>();
            within_scope!(query, council, scope);
            query
        })
    })
}

/// The cases of a scope that does not cover the whole council, hidden or not. They are usually far fewer than the council's hidden cases.
pub(super) async fn case_ids_of_scope(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
) -> Result<HashSet<CaseId>, StoreError> {
    let of_council = || cases::table.filter(cases::council.eq(council.as_str())).select(cases::id);
    // Each part reads only an index.
    let ids = of_council()
        .filter(cases::social_worker.eq(&scope.worker))
        .union_all(of_council().filter(cases::team.eq_any(&scope.teams)));
    let ids: Vec<CaseId> = on!(conn, load(ids))?;
    Ok(ids.into_iter().chain(scope.cases.iter().copied()).collect())
}

/// The teams that have an open case other than the hidden ones.
pub(super) async fn open_teams(
    conn: &mut Conn,
    council: &CouncilCode,
    hidden: &[CaseId],
) -> Result<Vec<String>, StoreError> {
    let teams: Vec<Option<String>> = load!(
        conn,
        cases::table
            .filter(cases::council.eq(council.as_str()))
            .filter(cases::status.eq(CaseStatus::Open.as_str()))
            .filter(cases::id.ne_all(hidden))
            .select(cases::team)
            .distinct()
    )?;
    Ok(teams.into_iter().flatten().collect())
}

pub(crate) async fn case_id_of_reference(
    conn: &mut Conn,
    council: &CouncilCode,
    reference: &str,
) -> Result<Option<CaseId>, StoreError> {
    let of_council = cases::table.filter(cases::council.eq(council.as_str()));
    let id = of_council.filter(cases::reference.eq(reference)).select(cases::id);
    Ok(on!(conn, get_result(id)).optional()?)
}
