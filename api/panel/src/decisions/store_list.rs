//! Lists of decisions in date order, and the decisions on given bookings.

use std::collections::BTreeMap;

use diesel::prelude::*;
use permanence_core::{Code, CouncilCode};
use permanence_store::ids::{BookingId, DecisionId};
use permanence_store::keyset::{after, before};
use permanence_store::schema::decisions;
use permanence_store::{CaseScope, Conn, Row as _, StoreError, on, within_scope};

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
    let rows: Vec<DecisionRow> = on!(
        conn,
        load({
            let mut query = dsl::decisions
                .filter(dsl::council.eq(council.as_str()))
                .select(DecisionRow::as_select())
                .limit(page.limit)
                .into_boxed::<Db>();
            within_scope!(query, council, scope, case: dsl::case_id);
            if let Some(case_id) = filter.case_id {
                query = query.filter(dsl::case_id.eq(case_id));
            }
            if let Some(sitting_id) = filter.sitting_id {
                query = query.filter(dsl::sitting_id.eq(sitting_id));
            }
            if let Some(from) = filter.from {
                query = query.filter(dsl::decided_on.ge(from));
            }
            if let Some(to) = filter.to {
                query = query.filter(dsl::decided_on.le(to));
            }
            if !outcome.is_empty() {
                query = query.filter(dsl::outcome.eq_any(&outcome));
            }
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
                if let Some((day, id)) = page.after {
                    query = query.filter(before((dsl::decided_on, dsl::id), (day, id)));
                }
                query.order((dsl::decided_on.desc(), dsl::id.desc()))
            } else {
                if let Some((day, id)) = page.after {
                    query = query.filter(after((dsl::decided_on, dsl::id), (day, id)));
                }
                query.order((dsl::decided_on.asc(), dsl::id.asc()))
            }
        })
    )?;
    Ok(DecisionRow::records(rows))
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
    let rows: Vec<(Option<BookingId>, DecisionId)> = on!(
        conn,
        load(
            decisions::table
                .filter(decisions::council.eq(council.as_str()))
                .filter(decisions::booking_id.eq_any(bookings))
                .filter(decisions::withdrawn_on.is_null())
                .filter(decisions::recommends.eq(false))
                .select((decisions::booking_id, decisions::id))
        )
    )?;
    let of_booking = |(booking, decision): (Option<BookingId>, _)| Some((booking?, decision));
    Ok(rows.into_iter().filter_map(of_booking).collect())
}
