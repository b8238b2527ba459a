//! Finds the sealed records of an adopted child.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::schema::{
    bookings, care_events, case_facts, decisions, exception_reports, follow_ups, form_submissions,
    legal_advice, minutes, paperwork, tracker_entries,
};
use permanence_store::{Conn, Moment, StoreError, of_cases, on};

use super::sealed::Sealed;
use crate::signs::EPISODE;

/// The records that are dated up to the order, or were entered before the next time in care was.
pub(super) async fn sealed_records(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    order_on: NaiveDate,
) -> Result<Sealed, StoreError> {
    macro_rules! rows {
        ($table:ident: $($column:ident),+) => {
            of_cases!(conn, council, [case_id], $table, $table::table.select(($($table::$column),+)))
        };
    }
    let events: Vec<(AnyId, Moment, String, Option<NaiveDate>)> =
        rows!(care_events: id, created_at, kind, started_on);
    let later = events.iter().filter(|(.., kind, on)| kind == EPISODE && *on > Some(order_on));
    // Ids are in the order of their creation.
    let (back, back_at) = later.map(|(id, at, ..)| (*id, at.utc())).min().unzip();

    let mut entered: Vec<AnyId> = rows!(follow_ups: id);
    entered.append(&mut rows!(bookings: id));
    entered.append(&mut rows!(decisions: id));
    entered.append(&mut rows!(paperwork: id));
    entered.append(&mut rows!(legal_advice: id));
    entered.append(&mut rows!(form_submissions: id));
    entered.append(&mut rows!(exception_reports: id));
    entered.append(&mut rows!(tracker_entries: id));
    entered.retain(|id| back.is_none_or(|back| *id < back));
    let mut records: BTreeSet<AnyId> = entered.into_iter().collect();
    records.extend(events.iter().filter(|(.., on)| *on <= Some(order_on)).map(|(id, ..)| *id));
    let decided: Vec<(AnyId, NaiveDate)> = rows!(decisions: id, decided_on);
    records.extend(decided.iter().filter(|(_, on)| *on <= order_on).map(|(id, _)| *id));

    let booked: Vec<(AnyId, AnyId, Option<AnyId>)> = rows!(bookings: id, sitting_id, moved_from);
    let booked = booked.into_iter().filter(|(id, ..)| records.contains(id));
    let sittings: Vec<AnyId> =
        booked.flat_map(|(_, now, before)| before.into_iter().chain([now])).collect();
    let of_sittings = minutes::table
        .filter(minutes::council.eq(council.as_str()))
        .filter(minutes::sitting_id.eq_any(&sittings));
    let written: Vec<AnyId> = on!(conn, load(of_sittings.select(minutes::id)))?;

    let mut notes: Vec<(Option<String>, Moment)> = rows!(case_facts: note, recorded_at);
    notes.retain(|(_, at)| back_at.is_none_or(|back| at.utc() <= back));
    let notes = notes.into_iter().filter_map(|(note, _)| note).collect();
    Ok(Sealed { case_id, records, shared: sittings.into_iter().chain(written).collect(), notes })
}
