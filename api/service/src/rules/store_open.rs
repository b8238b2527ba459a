//! Loads the codes and facts that a council's open records use, so that a reload can check that the new rules still define them.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::case::CaseStatus;
use permanence_core::panel::{BookingStatus, SittingStatus, TaskState};
use permanence_store::schema::{
    bookings, case_facts, cases, decisions, follow_ups, sittings, tracker_entries,
};
use permanence_store::{Conn, Document, StoreError, on};

const UNDECIDED: [BookingStatus; 2] = [BookingStatus::Listed, BookingStatus::RemovedFromList];

pub(super) struct OpenRecords {
    /// The panel and day of each sitting that is still to come.
    pub sittings: Vec<(String, NaiveDate)>,
    /// The panel, day, type of request and facts of each undecided booking.
    pub bookings: Vec<(String, NaiveDate, String, Document)>,
    /// The outcomes of recommendations on these bookings, and of decisions with an open task.
    pub outcomes: Vec<String>,
    /// The names and values that are set on open cases.
    pub facts: Vec<(String, Document)>,
    /// The trackers that have a child on them.
    pub trackers: Vec<String>,
}

pub(super) async fn open_records(
    conn: &mut Conn,
    council: &CouncilCode,
    today: NaiveDate,
) -> Result<OpenRecords, StoreError> {
    let council = council.as_str();
    let to_come = sittings::table
        .filter(sittings::council.eq(council))
        .filter(sittings::held_on.ge(today))
        .filter(sittings::status.eq(SittingStatus::Scheduled.as_str()))
        .select((sittings::panel, sittings::held_on));
    let undecided = || {
        bookings::table
            .filter(bookings::council.eq(council))
            .filter(bookings::status.eq_any(UNDECIDED.map(|status| status.as_str())))
    };
    let of_booking = sittings::council.eq(council).and(sittings::id.eq(bookings::sitting_id));
    let booked = undecided().inner_join(sittings::table.on(of_booking)).select((
        sittings::panel,
        sittings::held_on,
        bookings::request_type,
        bookings::facts,
    ));
    let followed_up = follow_ups::table
        .filter(follow_ups::council.eq(council))
        .filter(follow_ups::status.eq(TaskState::Open.as_str()))
        .select(follow_ups::decision_id);
    let is_awaited = decisions::booking_id.eq_any(undecided().select(bookings::id.nullable()));
    let outcomes = decisions::table
        .filter(decisions::council.eq(council))
        .filter(decisions::withdrawn_on.is_null())
        .filter(is_awaited.or(decisions::id.nullable().eq_any(followed_up)))
        .select(decisions::outcome)
        .distinct();
    let open_cases = cases::table
        .filter(cases::council.eq(council))
        .filter(cases::status.eq(CaseStatus::Open.as_str()))
        .select(cases::id);
    let facts = case_facts::table
        .filter(case_facts::council.eq(council))
        .filter(case_facts::withdrawn_on.is_null())
        .filter(case_facts::case_id.eq_any(open_cases))
        .select((case_facts::name, case_facts::value))
        .distinct();
    let trackers = tracker_entries::table
        .filter(tracker_entries::council.eq(council))
        .filter(tracker_entries::left_on.is_null())
        .select(tracker_entries::tracker)
        .distinct();
    Ok(OpenRecords {
        sittings: on!(conn, load(to_come))?,
        bookings: on!(conn, load(booked))?,
        outcomes: on!(conn, load(outcomes))?,
        facts: on!(conn, load(facts))?,
        trackers: on!(conn, load(trackers))?,
    })
}
