//! Reads the forms, bookings and decisions from which facts about children follow, and joins the other records to them.

use std::collections::{HashMap, HashSet};

use chrono::NaiveDate;
use diesel::{BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_core::contract::record::{
    DECISION_ON, HISTORY, MINUTES_RECEIVED_ON, Record, RecordKind,
};
use permanence_core::panel::{BookingStatus, DecisionDetails, DecisionKind};
use permanence_service::fact_sheet::local_day;
use permanence_service::records::RecordIds;
use permanence_store::columns::code;
use permanence_store::ids::{BookingId, CaseId, DecisionId};
use permanence_store::schema::{bookings, decisions, form_submissions, sittings, tracker_entries};
use permanence_store::{Conn, Document, Moment, StoreError, among, on};
use serde_json::{Map, Value};

use super::stated::{Completed, Heard, Named, Outcome, Stated};
use super::store_records::{advice, completions, papers, reports, trackers};
use crate::store_kinds::{Absent, Kind};

/// Number of cases in one query.
const CASES: usize = 1_000;

/// Lists the records of several cases, each with its case.
pub async fn stated_list_for_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<(CaseId, Stated)>, StoreError> {
    stated_list(conn, council, cases, &Absent::default()).await
}

/// The same without queries for the kinds of record that are known to be absent.
pub(crate) async fn stated_list(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    absent: &Absent,
) -> Result<Vec<(CaseId, Stated)>, StoreError> {
    let mut found = Found::default();
    for chunk in cases.chunks(CASES) {
        if absent.may_have(Kind::Form) {
            forms(conn, council, chunk, &mut found).await?;
        }
        let booked = match absent.may_have(Kind::Booking) {
            true => hearings(conn, council, chunk, &mut found).await?,
            false => Vec::new(),
        };
        if absent.may_have(Kind::Decision) {
            outcomes(conn, council, chunk, &mut found).await?;
        }
        if !booked.is_empty() && absent.may_have(Kind::Paper) {
            papers(conn, council, &booked, &mut found).await?;
        }
        if !booked.is_empty() && absent.may_have(Kind::Advice) {
            advice(conn, council, &booked, &mut found).await?;
        }
        if absent.may_have(Kind::FollowUp) {
            completions(conn, council, chunk, &mut found).await?;
        }
        if absent.may_have(Kind::TrackerEntry) {
            trackers(conn, council, chunk, &mut found).await?;
        }
        if absent.may_have(Kind::Report) {
            reports(conn, council, chunk, &mut found).await?;
        }
    }
    Ok(found.with_open_actions())
}

/// Lists the entries, feedback and moves of all trackers of a council.
pub async fn tracker_record_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<Record>, StoreError> {
    let mut cases: Vec<CaseId> = on!(
        conn,
        load(
            tracker_entries::table
                .filter(tracker_entries::council.eq(council.as_str()))
                .select(tracker_entries::case_id)
        )
    )?;
    cases.sort_unstable();
    cases.dedup();
    let mut found = Found::default();
    for chunk in cases.chunks(CASES) {
        trackers(conn, council, chunk, &mut found).await?;
    }
    let records = found.all.into_iter().filter_map(|(_, stated)| match stated {
        Stated::Record(named) => Some(named.record),
        _ => None,
    });
    Ok(records.collect())
}

/// The records that have been read.
#[derive(Default)]
pub(super) struct Found {
    all: Vec<(CaseId, Stated)>,
    bookings: HashMap<BookingId, Heard>,
    /// The bookings that are listed or decided.
    placed: HashSet<BookingId>,
    /// The earliest due date among the open actions that the panel set on a booking.
    actions_due: HashMap<BookingId, NaiveDate>,
}

impl Found {
    pub(super) fn open_action(&mut self, booking: BookingId, due_on: NaiveDate) {
        let earliest = self.actions_due.entry(booking).or_insert(due_on);
        *earliest = due_on.min(*earliest);
    }

    /// All records, each decision with the day on which its next open action is due.
    fn with_open_actions(mut self) -> Vec<(CaseId, Stated)> {
        for (_, stated) in &mut self.all {
            if let Stated::Record(named) = stated
                && named.record.kind == RecordKind::Decision
                && let Some(due_on) = named.booking_id.and_then(|id| self.actions_due.get(&id))
            {
                named.record = named.record.clone().with("open_action_due_on", *due_on);
            }
        }
        self.all
    }

    /// Adds a record with the members of its booking.
    pub(super) fn record(
        &mut self,
        case: CaseId,
        booking_id: Option<BookingId>,
        at: Moment,
        mut record: Record,
    ) {
        if let Some(booking) = booking_id.and_then(|id| self.bookings.get(&id)) {
            record = record
                .with("request_type", &booking.request_type)
                .with("panel", &booking.panel)
                .with("panel_date", booking.held_on);
        }
        self.all.push((case, Stated::Record(Named { booking_id, record, at: at.utc() })));
    }
}

pub(super) fn object(document: Document) -> Map<String, Value> {
    match document.0 {
        Value::Object(members) => members,
        _ => Map::new(),
    }
}

async fn forms(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Found,
) -> Result<(), StoreError> {
    let rows: Vec<(Option<CaseId>, String, Document, Moment)> = on!(
        conn,
        load(
            form_submissions::table
                .filter(form_submissions::council.eq(council.as_str()))
                .filter(among!(form_submissions::case_id, cases))
                .order(form_submissions::id.asc())
                .select((
                    form_submissions::case_id,
                    form_submissions::form,
                    form_submissions::content,
                    form_submissions::updated_at,
                ))
        )
    )?;
    for (case_id, form, content, at) in rows {
        let Some(case_id) = case_id else { continue };
        let content = object(content);
        let record = Record::new(RecordKind::Form, local_day(at.utc())).with("form", form);
        found.record(case_id, None, at, record.with_content(content.clone()));
        found.all.push((case_id, Stated::Form(Completed { at: at.utc(), content })));
    }
    Ok(())
}

/// Also returns the cases that have a booking.
async fn hearings(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Found,
) -> Result<Vec<CaseId>, StoreError> {
    type Row = (CaseId, BookingId, String, String, NaiveDate, String, NaiveDate, Document, Moment);
    let rows: Vec<Row> = on!(
        conn,
        load(
            bookings::table
                .inner_join(
                    sittings::table.on(sittings::council
                        .eq(bookings::council)
                        .and(sittings::id.eq(bookings::sitting_id)))
                )
                .filter(bookings::council.eq(council.as_str()))
                .filter(among!(bookings::case_id, cases))
                .order(bookings::id.asc())
                .select((
                    bookings::case_id,
                    bookings::id,
                    bookings::request_type,
                    bookings::status,
                    bookings::booked_on,
                    sittings::panel,
                    sittings::held_on,
                    bookings::facts,
                    bookings::updated_at,
                ))
        )
    )?;
    let mut booked = Vec::new();
    for (case_id, id, request_type, status, booked_on, panel, held_on, facts, at) in rows {
        let status = BookingStatus::from_code(&status)
            .ok_or(StoreError::Corrupt("the status of a booking"))?;
        let (request_type, panel) = (code(request_type)?, code(panel)?);
        let heard = Heard { id, request_type, panel, booked_on, held_on, at: at.utc() };
        found.bookings.insert(id, heard.clone());
        booked.push(case_id);
        if matches!(status, BookingStatus::Listed | BookingStatus::Decided) {
            let record = Record::new(RecordKind::Booking, booked_on).with("status", status);
            found.record(case_id, Some(id), at, record.with_content(object(facts)));
            found.placed.insert(id);
            found.all.push((case_id, Stated::Booking(heard)));
        }
    }
    booked.sort();
    booked.dedup();
    Ok(booked)
}

async fn outcomes(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Found,
) -> Result<(), StoreError> {
    type Made = (String, bool, String, String, NaiveDate, Option<String>);
    type Row = (DecisionId, CaseId, Option<BookingId>, Made, Document, Moment);
    let rows: Vec<Row> = on!(
        conn,
        load(
            decisions::table
                .filter(decisions::council.eq(council.as_str()))
                .filter(among!(decisions::case_id, cases))
                .filter(decisions::withdrawn_on.is_null())
                .order(decisions::id.asc())
                .select((
                    decisions::id,
                    decisions::case_id,
                    decisions::booking_id,
                    (
                        decisions::kind,
                        decisions::recommends,
                        decisions::outcome,
                        decisions::decided_by,
                        decisions::decided_on,
                        decisions::timescale,
                    ),
                    decisions::details,
                    decisions::updated_at,
                ))
        )
    )?;
    let is_history = |row: &&Row| row.4.0.get(HISTORY) == Some(&Value::Bool(true));
    let past: HashSet<DecisionId> = rows.iter().filter(is_history).map(|row| row.0).collect();
    // Reading the decision itself reports damaged details; here they must not stop the list of a whole council.
    let read = |(id, case_id, booking_id, made, details, at): Row| {
        let details: DecisionDetails<RecordIds> = details.read().unwrap_or_default();
        (id, case_id, booking_id, made, details, at)
    };
    let rows: Vec<_> = rows.into_iter().map(read).collect();
    let older: Vec<DecisionId> =
        rows.iter().filter(|(.., details, _)| details.facts.is_none()).map(|row| row.0).collect();
    let mut judged = judged_facts(conn, council, &older).await?;
    let decisions = rows.iter().filter(|(_, _, _, (_, recommends, ..), ..)| !recommends);
    let decided: HashMap<BookingId, NaiveDate> =
        decisions.filter_map(|(_, _, id, (.., on, _), ..)| Some(((*id)?, *on))).collect();
    for (id, case_id, booking_id, made, details, at) in rows {
        // Nothing is awaited on a booking that has left the list.
        let recommended = booking_id.filter(|id| made.1 && found.placed.contains(id));
        let (kind, recommends, outcome, decided_by, decided_on, timescale) = made;
        let outside_panel = kind == DecisionKind::Urgent.as_str();
        let kind = if recommends { RecordKind::Recommendation } else { RecordKind::Decision };
        let facts = details.facts.or_else(|| judged.remove(&id).map(object));
        let history = past.contains(&id);
        let panel = details.panel.filter(|_| history);
        let record = Record::new(kind, decided_on)
            .with(HISTORY, history)
            .with("panel", &panel)
            .with("panel_date", history.then_some(decided_on))
            .with("outcome", &outcome)
            .with("outside_panel", outside_panel)
            .with("decided_by", decided_by)
            .with("review_on", details.review_on)
            .with("timescale", timescale)
            .with(MINUTES_RECEIVED_ON, recommended.and(details.minutes_received_on))
            .with(DECISION_ON, recommended.and_then(|id| decided.get(&id)))
            .with("request_type", &details.request_type)
            .with_content(facts.unwrap_or_default());
        found.record(case_id, booking_id, at, record);
        if !recommends {
            let outcome = Outcome {
                booking_id,
                outside_panel,
                outcome: code(outcome)?,
                decided_on,
                request_type: details.request_type,
                history,
                panel,
                at: at.utc(),
            };
            found.all.push((case_id, Stated::Decision(outcome)));
        }
    }
    Ok(())
}

/// All facts on which these decisions were judged. Released versions kept the facts that were sent only among them.
async fn judged_facts(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[DecisionId],
) -> Result<HashMap<DecisionId, Document>, StoreError> {
    let mut facts = HashMap::new();
    for chunk in ids.chunks(CASES) {
        let rows: Vec<(DecisionId, Document)> = on!(
            conn,
            load(
                decisions::table
                    .filter(decisions::council.eq(council.as_str()))
                    .filter(decisions::id.eq_any(chunk))
                    .select((decisions::id, decisions::facts))
            )
        )?;
        facts.extend(rows);
    }
    Ok(facts)
}
