//! Lists of decisions in date order, and the decisions on given bookings.

use std::collections::BTreeMap;

use diesel::prelude::*;
use permanence_core::{Code, CouncilCode};
use permanence_store::ids::{BookingId, CaseId, DecisionId};
use permanence_store::keyset::{after, before};
use permanence_store::schema::decisions;
use permanence_store::{CaseScope, Conn, Filters as _, Row as _, StoreError, load, within_scope};

use super::record::{Decision, DecisionFilter, DecisionKind, DecisionPage, DecisionStatus};
use super::store::DecisionRow;

/// Lists decisions on cases within the scope, in date order.
pub async fn decision_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &DecisionFilter,
    page: DecisionPage<'_>,
) -> Result<Vec<Decision>, StoreError> {
    use decisions::dsl;
    let outcome: Vec<&str> = filter.outcome.iter().map(Code::as_str).collect();
    let kind: Vec<&str> = filter.kind.iter().map(|kind| kind.as_str()).collect();
    let rows: Vec<DecisionRow> = load!(conn, {
        let mut query = dsl::decisions
            .filter(dsl::council.eq(council.as_str()))
            .select(DecisionRow::as_select())
            .limit(page.limit)
            .into_boxed::<Db>();
        within_scope!(query, council, scope, case: dsl::case_id);
        query = query
            .filter_some(filter.case_id, |id| dsl::case_id.eq(id))
            .filter_some(filter.sitting_id, |id| dsl::sitting_id.eq(id))
            .filter_some(filter.from, |day| dsl::decided_on.ge(day))
            .filter_some(filter.to, |day| dsl::decided_on.le(day))
            .filter_if(!outcome.is_empty(), dsl::outcome.eq_any(&outcome));
        let decisions = dsl::recommends.eq(false);
        query = match (kind.is_empty(), filter.kind.contains(&DecisionKind::Recommendation)) {
            (true, _) => query.filter(decisions),
            (false, false) => query.filter(decisions.and(dsl::kind.eq_any(&kind))),
            (false, true) => {
                query.filter(decisions.and(dsl::kind.eq_any(&kind)).or(dsl::recommends))
            }
        };
        let wanted = |status| filter.status.contains(&status);
        match (wanted(DecisionStatus::InForce), wanted(DecisionStatus::Withdrawn)) {
            (true, true) => {}
            (false, true) => query = query.filter(dsl::withdrawn_on.is_not_null()),
            _ => query = query.filter(dsl::withdrawn_on.is_null()),
        }
        if page.descending {
            query
                .filter_some(page.after, |(day, id)| before((dsl::decided_on, dsl::id), (day, id)))
                .order((dsl::decided_on.desc(), dsl::id.desc()))
        } else {
            query
                .filter_some(page.after, |(day, id)| after((dsl::decided_on, dsl::id), (day, id)))
                .order((dsl::decided_on.asc(), dsl::id.asc()))
        }
    })?;
    Ok(DecisionRow::records(rows))
}

/// The decisions in force on those of these cases that are within the scope, in date order.
pub async fn decisions_in_force(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    cases: &[CaseId],
) -> Result<Vec<Decision>, StoreError> {
    use decisions::dsl;
    let rows: Vec<DecisionRow> = load!(conn, {
        let mut query = dsl::decisions
            .filter(dsl::council.eq(council.as_str()))
            .select(DecisionRow::as_select())
            .into_boxed::<Db>();
        within_scope!(query, council, scope, case: dsl::case_id);
        query
            .filter(dsl::case_id.eq_any(cases))
            .filter(dsl::withdrawn_on.is_null())
            .filter(dsl::recommends.eq(false))
    })?;
    let mut all = DecisionRow::records(rows);
    all.sort_by_key(|it| (it.decided_on, it.id));
    Ok(all)
}

/// Returns the ids of the decisions on these bookings; undecided bookings and withdrawn decisions are left out.
pub async fn decision_ids_of_bookings(
    conn: &mut Conn,
    council: &CouncilCode,
    bookings: &[BookingId],
) -> Result<BTreeMap<BookingId, DecisionId>, StoreError> {
    if bookings.is_empty() {
        return Ok(BTreeMap::new());
    }
    let rows: Vec<(Option<BookingId>, DecisionId)> = load!(
        conn,
        decisions::table
            .filter(decisions::council.eq(council.as_str()))
            .filter(decisions::booking_id.eq_any(bookings))
            .filter(decisions::withdrawn_on.is_null())
            .filter(decisions::recommends.eq(false))
            .select((decisions::booking_id, decisions::id))
    )?;
    let of_booking = |(booking, decision): (Option<BookingId>, _)| Some((booking?, decision));
    Ok(rows.into_iter().filter_map(of_booking).collect())
}
