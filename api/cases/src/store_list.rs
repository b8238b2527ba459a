//! Lists of cases: filters, sort orders and keyset pagination.
//!
//! Each sort order is unique or ends in the id, so a page starts exactly after the previous one, even if cases were
//! added in between.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::keyset::{after, before};
use permanence_store::schema::{audit_events, cases};
use permanence_store::{
    CaseScope, Conn, Filters as _, Moment, Row as _, StoreError, load, within_scope,
};

use crate::record::{Case, CaseCursor, CaseFilter, CasePage, CaseSort};
use crate::store::{CaseRow, folded};

pub async fn case_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &CaseFilter,
    page: CasePage<'_>,
) -> Result<Vec<Case>, StoreError> {
    use CaseSort::{Created, FamilyName, Reference, Updated};
    use cases::dsl;
    let status: Vec<&str> = filter.status.iter().map(|status| status.as_str()).collect();
    let rows: Vec<CaseRow> = load!(conn, {
        let mut query = dsl::cases
            .filter(dsl::council.eq(council.as_str()))
            .select(CaseRow::as_select())
            .limit(page.limit)
            .into_boxed::<Db>();
        within_scope!(query, council, scope);
        let workers = &filter.social_worker;
        query = query
            .filter_if(!status.is_empty(), dsl::status.eq_any(&status))
            .filter_if(!workers.is_empty(), dsl::social_worker.eq_any(workers))
            .filter_if(!filter.team.is_empty(), dsl::team.eq_any(&filter.team))
            .filter_if(!filter.service.is_empty(), dsl::service.eq_any(&filter.service))
            .filter_some(filter.reference.as_ref(), |it| dsl::reference.eq(it))
            .filter_some(filter.family_name.as_deref().map(prefix), |(from, below)| {
                dsl::family_name_key.ge(from).and(dsl::family_name_key.lt(below))
            })
            .filter_some(filter.given_name.as_deref().map(prefix), |(from, below)| {
                dsl::given_name_key.ge(from).and(dsl::given_name_key.lt(below))
            })
            .filter_some(filter.date_of_birth, |day| dsl::date_of_birth.eq(day));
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
        match (page.sort, page.descending) {
            (Created, false) => query.order(dsl::id.asc()),
            (Created, true) => query.order(dsl::id.desc()),
            (Reference, false) => query.order(dsl::reference.asc()),
            (Reference, true) => query.order(dsl::reference.desc()),
            (FamilyName, false) => query.order((dsl::family_name_key.asc(), dsl::id.asc())),
            (FamilyName, true) => query.order((dsl::family_name_key.desc(), dsl::id.desc())),
            (Updated, false) => query.order((dsl::updated_at.asc(), dsl::id.asc())),
            (Updated, true) => query.order((dsl::updated_at.desc(), dsl::id.desc())),
        }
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
    let named = of_council.filter(cases::id.eq_any(ids));
    load!(conn, named.select(CaseRow::as_select())).map(CaseRow::records)
}

/// The range of folded names that begin with `name`; both databases use the index for it.
fn prefix(name: &str) -> (String, String) {
    let from = folded(Some(name));
    let below = format!("{from}\u{10FFFF}");
    (from, below)
}
