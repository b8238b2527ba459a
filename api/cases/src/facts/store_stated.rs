//! Reads all records from which facts about children follow, in one statement.

use std::collections::HashMap;

use chrono::NaiveDate;
use diesel::pg::Pg;
use diesel::prelude::*;
use futures_util::future::BoxFuture;
use permanence_core::CouncilCode;
use permanence_core::care::Coverage;
use permanence_core::contract::record::Record;
use permanence_core::panel::DecisionDetails;
use permanence_service::records::RecordIds;
use permanence_store::coverage::{CoverageRow, coverage_in};
use permanence_store::ids::{CaseId, DecisionId};
use permanence_store::of_cases::{CASES, distinct};
use permanence_store::schema::{
    bookings, care_events, case_facts, cases, decisions, exception_reports, external_refs,
    first_days, follow_ups, form_submissions, legal_advice, paperwork, sittings, source_facts,
    tracker_entries,
};
use permanence_store::{
    Conn, Document, Row as _, StoreError, among, last_coverage, load_together, on,
};
use serde::Deserialize as _;

use super::collector::{RecordCollector, object, tracker_records};
use super::record::{CaseFact, ListedFacts};
use super::stated::PanelOrFormRecord;
use super::store_excerpts::{
    Advice, Booking, Decision, FollowUp, Form, Paper, Report, TrackerEntry,
};
use crate::care_history::record::CareEvent;
use crate::record::Case;
use crate::store::CaseRow;
use crate::store_synced::{SyncRow, sync_rows};

/// The records of several cases; those of each case and kind are in a fixed order.
#[derive(Default)]
pub(crate) struct ChildRecords {
    /// The case that was asked for.
    pub case: Option<Case>,
    /// Care events, including withdrawn events.
    pub events: Vec<CareEvent>,
    pub said: Vec<CaseFact>,
    pub listed: Vec<ListedFacts>,
    pub stated: Vec<(CaseId, PanelOrFormRecord)>,
    pub syncs: Vec<SyncRow>,
    pub coverage: Coverage,
    pub first_day: Option<NaiveDate>,
}

/// Reads the records of `cases`, and the row of the case `with_case` if that is set. The caller checks that the cases
/// are within the scope.
pub(crate) fn child_records<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    cases: &'a [CaseId],
    with_case: Option<CaseId>,
) -> BoxFuture<'a, Result<ChildRecords, StoreError>> {
    Box::pin(async move {
        let (mut all, mut collector) = (ChildRecords::default(), RecordCollector::default());
        for chunk in cases.chunks(CASES) {
            macro_rules! rows {
            ($row:ident in $table:ident by $($order:ident),+) => {
                rows!($row in $table by $($order),+; $table::table)
            };
            ($row:ident in $table:ident by $($order:ident),+; $from:expr) => {
                $from
                    .filter($table::council.eq(council.as_str()))
                    .filter(among!($table::case_id, chunk))
                    .order(($table::case_id, $($table::$order),+))
                    .select(<$row as Selectable<Pg>>::construct_selection())
            };
        }
            let of_booking =
                sittings::council.eq(bookings::council).and(sittings::id.eq(bookings::sitting_id));
            let with_sittings = bookings::table.inner_join(sittings::table.on(of_booking));
            load_together! { conn, among chunk;
                case: CaseRow = cases::table.filter(cases::council.eq(council.as_str()))
                    .filter(cases::id.nullable().eq(with_case))
                    .select(<CaseRow as Selectable<Pg>>::construct_selection());
                events: CareEvent = rows!(CareEvent in care_events by id);
                said: CaseFact = rows!(CaseFact in case_facts by name)
                    .filter(case_facts::withdrawn_on.is_null());
                listed: ListedFacts = rows!(ListedFacts in source_facts by source, list);
                forms: Form = rows!(Form in form_submissions by id);
                booked: Booking = rows!(Booking in bookings by id; with_sittings);
                decided: Decision = rows!(Decision in decisions by id)
                    .filter(decisions::withdrawn_on.is_null());
                papers: Paper = rows!(Paper in paperwork by id).filter(paperwork::withdrawn_on.is_null());
                advice: Advice = rows!(Advice in legal_advice by id);
                tasks: FollowUp = rows!(FollowUp in follow_ups by id);
                entries: TrackerEntry = rows!(TrackerEntry in tracker_entries by id);
                reports: Report = rows!(Report in exception_reports by id);
                syncs: SyncRow = sync_rows(council.as_str()).filter(among!(external_refs::record_id, chunk));
                imported: CoverageRow = last_coverage!(council.as_str());
                first: (NaiveDate,) = first_days::table.find(council.as_str()).select((first_days::began_on,));
            }
            all.case = CaseRow::records(case).pop();
            all.events.extend(events);
            all.said.extend(said);
            all.listed.extend(listed);
            all.syncs.extend(syncs);
            all.coverage = coverage_in(imported)?;
            all.first_day = first.first().map(|(day,)| *day);
            collector.forms(forms);
            collector.bookings(booked)?;
            collector.decisions(with_details(conn, council, decided).await?)?;
            collector.papers(papers);
            collector.advice(advice);
            collector.tasks(tasks);
            collector.tracker_entries(entries);
            collector.reports(reports);
        }
        Ok(ChildRecords { stated: collector.with_open_tasks(), ..all })
    })
}

/// Lists the entries, feedback and moves of all trackers of a council.
pub async fn tracker_record_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<Record>, StoreError> {
    let all = tracker_entries::table.filter(tracker_entries::council.eq(council.as_str()));
    let sorted = all.order(tracker_entries::id);
    let entries: Vec<TrackerEntry> = on!(conn, load(sorted.select(TrackerEntry::as_select())))?;
    Ok(entries.into_iter().flat_map(tracker_records).collect())
}

/// Reads the details of decisions; damaged details count as empty.
///
/// An old decision does not store separately which facts its request sent. All facts on which it was judged are used
/// instead.
async fn with_details(
    conn: &mut Conn,
    council: &CouncilCode,
    rows: Vec<Decision>,
) -> Result<Vec<(Decision, DecisionDetails<RecordIds>)>, StoreError> {
    let read = |row: &Decision| DecisionDetails::deserialize(&row.details.0).unwrap_or_default();
    let mut details: Vec<_> = rows.iter().map(read).collect();
    let mut older: HashMap<_, _> = rows.iter().map(|row| row.id).zip(&mut details).collect();
    older.retain(|_, details| details.facts.is_none());
    for ids in distinct(older.keys().copied()).chunks(CASES) {
        let judged = decisions::table
            .filter(decisions::council.eq(council.as_str()))
            .filter(decisions::id.eq_any(ids))
            .select((decisions::id, decisions::facts));
        let judged: Vec<(DecisionId, Document)> = on!(conn, load(judged))?;
        for (id, facts) in judged {
            older.entry(id).and_modify(|details| details.facts = Some(object(facts)));
        }
    }
    Ok(rows.into_iter().zip(details).collect())
}
