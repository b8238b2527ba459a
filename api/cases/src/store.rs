//! Stores cases: one for each child that a council brings to its panels.
//!
//! Table `cases`; the council's reference is unique within the council. The family name is stored twice: as written, and
//! folded for sorting.

use diesel::prelude::*;
use diesel::sql_types::Text;
use permanence_core::{CouncilCode, identifier};
use permanence_service::access::is_in_scope;
use permanence_service::{Caller, ServiceError, case_people, spelled_like};
use permanence_store::ids::CaseId;
use permanence_store::keyset::{after, before};
use permanence_store::schema::{audit_events, cases};
use permanence_store::types::JsonDoc;
use permanence_store::{
    CaseScope, Conn, Document, Filters as _, Limited, Locked, Moment, Row as _, StoreError, Tx,
    among, load, on, row, within_scope,
};

use crate::record::{Case, CaseKind, CaseStatus, merged_into};
pub use crate::record::{CaseCursor, CaseFilter, CasePage, CaseSort, folded};

row! {
    CaseRow(Case) in cases {
        key { id }
        fields {
            reference, given_name, family_name, date_of_birth, sex, social_worker, team, service,
            status, closed_on, closed_reason, source, version, created_at, updated_at, restricted,
            kind,
        }
        write |case| {
            family_name_key: folded(case.family_name.as_deref()),
            details: Document(case.details.clone()),
            people_key: case_people::search_key(case),
            restrictions: Document(serde_json::json!(case.restrictions)),
        }
        read { details: details.0, restrictions: restrictions.read()? }
    }
    create case_create_in_txn;
    update case_update_in_txn;
    create_all case_create_all_in_txn;
    update_all case_update_all_in_txn;
}

diesel::infix_operator!(WithoutMember, " - ", JsonDoc);

/// The columns of a [`CaseRow`], in its order, for [`Details::Shown`] on PostgreSQL.
macro_rules! shown_columns {
    () => {{
        use cases::*;
        (
            id,
            reference,
            given_name,
            family_name,
            date_of_birth,
            sex,
            social_worker,
            team,
            service,
            status,
            closed_on,
            closed_reason,
            source,
            version,
            created_at,
            updated_at,
            restricted,
            kind,
            family_name_key,
            WithoutMember::new(details, "imported".into_sql::<Text>()),
            people_key,
            restrictions,
        )
    }};
}

/// Returns the case with this id if it is within the scope.
pub async fn case_get(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    id: CaseId,
) -> Result<Option<Case>, StoreError> {
    let stored = cases::table.find((council.as_str(), id));
    let row = on!(conn, get_result(stored.select(CaseRow::as_select()))).optional()?;
    let Some(case) = row.map(CaseRow::record) else {
        return Ok(None);
    };
    Ok(is_in_scope(scope, &case).then_some(case))
}

/// The case, if it is within the caller's scope.
pub async fn case_of(conn: &mut Conn, caller: &Caller, id: CaseId) -> Result<Case, ServiceError> {
    case_get(conn, &caller.council, &caller.scope, id).await?.ok_or(ServiceError::NotFound)
}

/// Returns the cases whose references match one of the keys, ignoring leading zeros and letter case, in no particular
/// order and without merged duplicates. Each key is an [`index_key`].
pub async fn case_list_by_index_keys(
    conn: &mut Conn,
    council: &CouncilCode,
    keys: &[String],
) -> Result<Vec<Case>, StoreError> {
    // Must match the expression of the index.
    let key = || diesel::dsl::sql::<Text>("lower(ltrim(reference, '0'))");
    let mut found = Vec::new();
    for chunk in keys.chunks(1_000) {
        let of_council = cases::table.filter(cases::council.eq(council.as_str()));
        let matching = of_council.filter(key().eq_any(chunk));
        let rows: Vec<CaseRow> = load!(conn, matching.select(CaseRow::as_select()))?;
        found.extend(CaseRow::records(rows).into_iter().filter(|case| merged_into(case).is_none()));
    }
    Ok(found)
}

/// The key of a reference in the index of cases. References of different children can have the same key.
#[must_use]
pub fn index_key(reference: &str) -> String {
    reference.trim_start_matches('0').to_ascii_lowercase()
}

/// Returns the case with this reference, or the one into which it was merged.
pub async fn case_find_by_reference(
    conn: &mut Conn,
    council: &CouncilCode,
    reference: &str,
) -> Result<Option<Case>, StoreError> {
    let alike = case_list_by_reference(conn, council, reference).await?;
    case_remaining(conn, council, identifier::closest(reference, alike, |it| &it.reference)).await
}

/// Returns the cases that have this reference with any padding, also merged duplicates.
pub async fn case_list_by_reference(
    conn: &mut Conn,
    council: &CouncilCode,
    reference: &str,
) -> Result<Vec<Case>, StoreError> {
    let stored = cases::table.filter(cases::council.eq(council.as_str())).filter(spelled_like!(
        cases::reference,
        reference,
        identifier::reference(reference)
    ));
    load!(conn, stored.select(CaseRow::as_select())).map(CaseRow::records)
}

/// The case itself, or the one that remains after all merges. The caller checks that it is within the scope.
pub async fn case_remaining(
    conn: &mut Conn,
    council: &CouncilCode,
    mut case: Option<Case>,
) -> Result<Option<Case>, StoreError> {
    while let Some(id) = case.as_ref().and_then(merged_into) {
        case = case_get(conn, council, &CaseScope::all(), id).await?;
    }
    Ok(case)
}

/// Locks a case until the end of the transaction, so that it is not closed in the meantime. Returns its status.
pub async fn case_lock_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: CaseId,
) -> Result<Option<CaseStatus>, StoreError> {
    let row = cases::table.find((council.as_str(), id)).select(cases::status);
    let status: Option<String> = on!(tx, get_result(Locked(row))).optional()?;
    let known = |text: String| CaseStatus::from_code(&text);
    status.map(|text| known(text).ok_or(StoreError::Corrupt("a case's status"))).transpose()
}

/// How much of a case's `details` a list reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Details {
    All,
    /// May lack the notes of imports, which are most of them. Such a case is only shown, and never stored again.
    Shown,
}

/// Lists cases. Each sort order is unique or ends in the id, so a page starts exactly after the previous one, even if cases were
/// added in between.
pub async fn case_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &CaseFilter,
    page: CasePage<'_>,
) -> Result<Vec<Case>, StoreError> {
    case_list_for_search(conn, council, scope, filter, &[], page, Details::All).await
}

/// Like [`case_list`], with a choice of `details`. `aliases` are further cases that count as having the filter's
/// reference.
pub(crate) async fn case_list_for_search(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &CaseFilter,
    aliases: &[CaseId],
    page: CasePage<'_>,
    details: Details,
) -> Result<Vec<Case>, StoreError> {
    use CaseSort::{Created, FamilyName, Reference, Updated};
    use cases::dsl;
    let status: Vec<&str> = filter.status.iter().map(|status| status.as_str()).collect();
    let carer = CaseKind::Carer.as_str();
    // SQLite keeps a document as text, and would parse it to leave a member out.
    let is_short = details == Details::Shown && matches!(conn, Conn::Pg(_));
    let rows: Vec<CaseRow> = load!(conn, {
        let mut query = dsl::cases
            .filter(dsl::council.eq(council.as_str()))
            .select(<CaseRow as Selectable<Db>>::construct_selection())
            .into_boxed::<Db>();
        if is_short {
            query = query.select(shown_columns!());
        }
        within_scope!(query, council, scope);
        let workers = &filter.social_worker;
        query = query
            .filter_if(!status.is_empty(), dsl::status.eq_any(&status))
            .filter_if(!workers.is_empty(), dsl::social_worker.eq_any(workers))
            .filter_if(!filter.team.is_empty(), dsl::team.eq_any(&filter.team))
            .filter_if(!filter.service.is_empty(), dsl::service.eq_any(&filter.service))
            .filter_some(filter.ids.as_ref(), |ids| dsl::id.eq_any(ids))
            .filter_some(filter.date_of_birth, |day| dsl::date_of_birth.eq(day));
        query = match filter.kind {
            Some(CaseKind::Carer) => query.filter(dsl::kind.eq(carer)),
            Some(CaseKind::Child) => query.filter(dsl::kind.is_null().or(dsl::kind.ne(carer))),
            None => query,
        };
        query = match &filter.reference {
            Some(it) if aliases.is_empty() => query.filter(dsl::reference.eq(it)),
            Some(it) => query.filter(dsl::reference.eq(it).or(dsl::id.eq_any(aliases))),
            None => query,
        };
        if let Some(from) = filter.updated_from {
            // Each change of a record of a case is in the audit trail.
            let changed = audit_events::table
                .filter(audit_events::council.eq(council.as_str()))
                .filter(audit_events::occurred_at.ge(Moment::new(from)))
                .filter(audit_events::case_id.is_not_null())
                .filter(audit_events::document.is_not_null())
                .select(audit_events::case_id);
            query = query.filter(dsl::id.nullable().eq_any(changed));
        }
        query = match (page.sort, page.after) {
            (Created, Some(CaseCursor::Created(id))) => match page.descending {
                false => query.filter(dsl::id.gt(id)),
                true => query.filter(dsl::id.lt(id)),
            },
            (Reference, Some(CaseCursor::Reference(reference, _))) => match page.descending {
                false => query.filter(dsl::reference.gt(reference)),
                true => query.filter(dsl::reference.lt(reference)),
            },
            (FamilyName, Some(CaseCursor::FamilyName(name, id))) => match page.descending {
                false => query.filter(after((dsl::family_name_key, dsl::id), (name, id))),
                true => query.filter(before((dsl::family_name_key, dsl::id), (name, id))),
            },
            (Updated, Some(CaseCursor::Updated(at, id))) => match page.descending {
                false => query.filter(after((dsl::updated_at, dsl::id), (Moment::new(*at), id))),
                true => query.filter(before((dsl::updated_at, dsl::id), (Moment::new(*at), id))),
            },
            _ => query,
        };
        let sorted = match (page.sort, page.descending) {
            (Created, false) => query.order(dsl::id.asc()),
            (Created, true) => query.order(dsl::id.desc()),
            (Reference, false) => query.order(dsl::reference.asc()),
            (Reference, true) => query.order(dsl::reference.desc()),
            (FamilyName, false) => query.order((dsl::family_name_key.asc(), dsl::id.asc())),
            (FamilyName, true) => query.order((dsl::family_name_key.desc(), dsl::id.desc())),
            (Updated, false) => query.order((dsl::updated_at.asc(), dsl::id.asc())),
            (Updated, true) => query.order((dsl::updated_at.desc(), dsl::id.desc())),
        };
        Limited(sorted, page.limit)
    })?;
    Ok(CaseRow::records(rows))
}

/// Returns the cases with these ids, in no particular order. The caller checks that they are within the scope.
pub async fn case_list_by_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[CaseId],
) -> Result<Vec<Case>, StoreError> {
    let of_council = cases::table.filter(cases::council.eq(council.as_str()));
    let named = of_council.filter(among!(cases::id, ids));
    load!(conn, named.select(CaseRow::as_select())).map(CaseRow::records)
}
