//! Queries on a council's records for the shared caches and for policy questions.

use chrono::NaiveDate;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::Bool;
use permanence_core::CouncilCode;
use permanence_core::panel::SittingStatus;
use permanence_store::coverage::{CoverageRow, coverage_in};
use permanence_store::ids::{CaseId, SittingId};
use permanence_store::schema::{audit_events, audit_heads, bookings, sitting_days, sittings};
use permanence_store::{
    Conn, Limited, Moment, StoreError, last_coverage, load_together, on, written,
};

use crate::audit::kinds::{self, Cache};
use crate::board::{Changed, Mark};
use crate::fact_sheet::local_day;

/// With more changes than this, all cases are evaluated again.
const MAX_CHANGES: i64 = 2_000;

/// Returns the state of the council's records, with the cases that changed after a position in the audit trail. Records of
/// the council concern all cases, except those of the kinds that the cache ignores.
pub async fn changes_since(
    conn: &mut Conn,
    council: &CouncilCode,
    since: Option<i64>,
    cache: Cache,
) -> Result<Mark, StoreError> {
    load_together! { conn;
        imported: CoverageRow = last_coverage!(council.as_str());
        head: (i64,) = audit_heads::table.find(council.as_str()).select((audit_heads::seq,));
    }
    let (coverage, seq) = (coverage_in(imported)?, head.first().map_or(0, |(seq,)| *seq));
    if since == Some(seq) {
        return Ok(Mark { seq, coverage, changed: Changed::Cases(Vec::new()) });
    }
    let Some(since) = since.filter(|since| *since <= seq) else {
        return Ok(Mark { seq, coverage, changed: Changed::All });
    };
    let rows: Vec<(Option<CaseId>, String)> = on!(
        conn,
        load(
            audit_events::table
                .filter(audit_events::council.eq(council.as_str()))
                .filter(audit_events::seq.gt(since))
                .filter(audit_events::document.is_not_null())
                .order(audit_events::seq.asc())
                .limit(MAX_CHANGES)
                .select((audit_events::case_id, audit_events::subject_kind))
        )
    )?;
    let is_full = i64::try_from(rows.len()).is_ok_and(|count| count >= MAX_CHANGES);
    let is_ignored = |kind| kinds::find(kind).is_some_and(|it| it.ignored_by.contains(&cache));
    if is_full || rows.iter().any(|(case, kind)| case.is_none() && !is_ignored(kind)) {
        return Ok(Mark { seq, coverage, changed: Changed::All });
    }
    let mut cases: Vec<CaseId> = rows.iter().filter_map(|(case, ..)| *case).collect();
    if cache != Cache::Findings && !cases.is_empty() {
        // Siblings on one item share papers.
        let together = bookings::table
            .filter(bookings::council.eq(council.as_str()))
            .filter(bookings::case_id.eq_any(&cases))
            .filter(bookings::item_id.is_not_null());
        let held: Vec<SittingId> = on!(conn, load(together.select(bookings::sitting_id)))?;
        if !held.is_empty() {
            let booked = bookings::table
                .filter(bookings::council.eq(council.as_str()))
                .filter(bookings::sitting_id.eq_any(&held))
                .select(bookings::case_id);
            let siblings: Vec<CaseId> = on!(conn, load(booked))?;
            cases.extend(siblings);
        }
    }
    cases.sort_unstable();
    cases.dedup();
    Ok(Mark { seq, coverage, changed: Changed::Cases(cases) })
}

/// The hash of the last audit event of any sitting. Unlike its position, no other state of the database has it.
pub(crate) async fn calendar_version(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<Vec<u8>>, StoreError> {
    let latest = || {
        let events = audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            // Must match the condition of the index.
            .filter(sql::<Bool>("subject_kind = 'sitting'"))
            .order(audit_events::seq.desc());
        written!(Limited(events.select(audit_events::hash), 1))
    };
    Ok(on!(conn, get_result(latest())).optional()?)
}

/// A day for which a sitting is or was planned.
pub(crate) struct PlannedDay {
    pub(crate) panel: String,
    pub(crate) planned_on: NaiveDate,
    /// The day of the sitting now; `None` if it does not take place.
    pub(crate) held_on: Option<NaiveDate>,
    pub(crate) off_pattern: bool,
    pub(crate) entered_on: NaiveDate,
}

/// The planned days of all panels from a day on, in their order.
pub(crate) async fn planned_days(
    conn: &mut Conn,
    council: &CouncilCode,
    from: NaiveDate,
) -> Result<Vec<PlannedDay>, StoreError> {
    let of_sitting =
        sittings::council.eq(sitting_days::council).and(sittings::id.eq(sitting_days::sitting_id));
    let days = sitting_days::table
        .inner_join(sittings::table.on(of_sitting))
        .filter(sitting_days::council.eq(council.as_str()))
        .filter(sitting_days::held_on.ge(from))
        .select((
            (sitting_days::panel, sitting_days::held_on),
            (sittings::held_on, sittings::status, sittings::off_pattern, sittings::created_at),
        ));
    type Row = ((String, NaiveDate), (NaiveDate, String, bool, Moment));
    let rows: Vec<Row> = on!(conn, load(days))?;
    let takes_place = [SittingStatus::Scheduled.as_str(), SittingStatus::Held.as_str()];
    let day = |((panel, planned_on), (held_on, status, off_pattern, entered)): Row| PlannedDay {
        panel,
        planned_on,
        held_on: takes_place.contains(&status.as_str()).then_some(held_on),
        off_pattern,
        entered_on: local_day(entered.utc()),
    };
    let mut days: Vec<PlannedDay> = rows.into_iter().map(day).collect();
    days.sort_by_key(|day| day.planned_on);
    Ok(days)
}
