//! Finds in the audit log the cases whose cached results are out of date.

use std::collections::HashMap;

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::panel::SittingStatus;
use permanence_store::coverage::{CoverageRow, coverage_in};
use permanence_store::ids::{CaseId, SittingId};
use permanence_store::of_cases::{CASES, distinct};
use permanence_store::schema::{audit_events, audit_heads, bookings};
use permanence_store::{Conn, StoreError, last_coverage, load_together, of_cases, on};
use serde::Deserialize;

use crate::audit::kinds::{self, Cache, SITTING};
use crate::board::{ChangedCases, RecordsVersion};

/// Returns the current state of the council's records, with the cases that changed after a position in the audit log.
///
/// A change to a record without a case affects all cases, unless this cache ignores its kind. A change to a sitting affects only
/// the children who are booked on it, unless it changes the calendar.
pub async fn changes_since(
    conn: &mut Conn,
    council: &CouncilCode,
    since: Option<i64>,
    cache: Cache,
) -> Result<RecordsVersion, StoreError> {
    load_together! { conn;
        imported: CoverageRow = last_coverage!(council.as_str());
        head: (i64,) = audit_heads::table.find(council.as_str()).select((audit_heads::seq,));
    }
    let (coverage, seq) = (coverage_in(imported)?, head.first().map_or(0, |(seq,)| *seq));
    let changed = match since {
        Some(since) if since == seq => ChangedCases::Cases(Vec::new()),
        Some(since) if since < seq => changed_after(conn, council, since, cache).await?,
        _ => ChangedCases::All,
    };
    Ok(RecordsVersion { seq, coverage, changed })
}

async fn changed_after(
    conn: &mut Conn,
    council: &CouncilCode,
    since: i64,
    cache: Cache,
) -> Result<ChangedCases, StoreError> {
    let changes = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::seq.gt(since))
        .filter(audit_events::document.is_not_null())
        .select((audit_events::case_id, audit_events::subject_kind));
    let rows: Vec<(Option<CaseId>, String)> = on!(conn, load(changes.distinct()))?;
    let is_ignored =
        |kind: &str| kinds::find(kind).is_some_and(|it| it.ignored_by.contains(&cache));
    let of_council = rows.iter().filter(|(case, kind)| case.is_none() && !is_ignored(kind));
    let mut sittings = match of_council.map(|(_, kind)| kind.as_str()).collect::<Vec<_>>()[..] {
        [] => Vec::new(),
        [kind] if kind == SITTING.name => match sittings_in_place(conn, council, since).await? {
            Some(ids) => ids,
            None => return Ok(ChangedCases::All),
        },
        _ => return Ok(ChangedCases::All),
    };
    let mut cases = distinct(rows.iter().filter_map(|(case, _)| *case));
    if cache != Cache::Findings {
        // Siblings on one item share papers.
        let together =
            || bookings::table.filter(bookings::item_id.is_not_null()).select(bookings::sitting_id);
        let shared: Vec<SittingId> = of_cases!(conn, council, cases, bookings, together());
        sittings.extend(shared);
    }
    for ids in distinct(sittings).chunks(CASES) {
        let booked = bookings::table
            .filter(bookings::council.eq(council.as_str()))
            .filter(bookings::sitting_id.eq_any(ids))
            .select(bookings::case_id);
        let booked: Vec<CaseId> = on!(conn, load(booked))?;
        cases.extend(booked);
    }
    Ok(ChangedCases::Cases(distinct(cases)))
}

/// The fields of a sitting that rules can read for a child who is not booked on it.
#[derive(Deserialize, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
struct PlaceInCalendar {
    panel: String,
    held_on: NaiveDate,
    status: SittingStatus,
    off_pattern: bool,
}

impl PlaceInCalendar {
    fn of(document: &str) -> Option<Self> {
        let mut place: Self = serde_json::from_str(document).ok()?;
        if place.status == SittingStatus::Held {
            place.status = SittingStatus::Scheduled;
        }
        Some(place)
    }
}

/// The sittings that changed after a position; `None` if the calendar may have changed too, because one of them is new, moved or
/// cancelled.
async fn sittings_in_place(
    conn: &mut Conn,
    council: &CouncilCode,
    since: i64,
) -> Result<Option<Vec<SittingId>>, StoreError> {
    let later = diesel::alias!(audit_events as later);
    let changed = later
        .filter(later.field(audit_events::council).eq(council.as_str()))
        .filter(later.field(audit_events::seq).gt(since))
        .filter(later.field(audit_events::document).is_not_null())
        .filter(later.field(audit_events::subject_kind).eq(SITTING.name))
        .select(later.field(audit_events::subject_id));
    let versions = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::subject_kind.eq(SITTING.name))
        .filter(audit_events::subject_id.is_not_null())
        .filter(audit_events::document.is_not_null())
        .filter(audit_events::subject_id.eq_any(changed))
        .select((
            audit_events::seq,
            audit_events::subject_id.assume_not_null(),
            audit_events::document.assume_not_null(),
        ));
    let mut versions: Vec<(i64, SittingId, String)> = on!(conn, load(versions))?;
    versions.sort_unstable_by_key(|(seq, ..)| *seq);
    let mut before = HashMap::new();
    for (seq, id, document) in versions {
        let place = PlaceInCalendar::of(&document);
        if seq <= since {
            before.insert(id, place);
        } else if place.is_none() || before.get(&id) != Some(&place) {
            return Ok(None);
        }
    }
    Ok(Some(before.into_keys().collect()))
}
