//! Reads the records that reports need beside the children: those of the panels in a period, and the exception reports.

use std::collections::{HashMap, HashSet};

use permanence_core::CouncilCode;
use permanence_core::calendar::Period;
use permanence_drift::exception_reports::record::{ExceptionReport, ReportFilter};
use permanence_drift::exception_reports::store::exception_report_list;
use permanence_panel::decisions::record::{Decision, DecisionFilter, DecisionPage};
use permanence_panel::decisions::store_list::decision_list;
use permanence_panel::sittings::record::{Sitting, SittingFilter, SittingPage};
use permanence_panel::sittings::store::sitting_list;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::of_cases::by_case;
use permanence_store::{CaseScope, Conn, StoreError};

use super::store::{BookedCase, DueTask, report_booking_list, report_task_list};
use crate::audience::Audience;

/// Number of records read at a time.
const PAGE: i64 = 1_000;

/// The exception reports of each case that are not withdrawn, oldest first.
pub(super) type ExceptionReports = HashMap<CaseId, Vec<ExceptionReport>>;

/// The cases that a report counts.
#[derive(Default)]
pub(super) struct CountedCases {
    pub children: HashSet<CaseId>,
    pub carers: HashSet<CaseId>,
    /// The duplicates that were merged into these cases.
    pub duplicates: HashSet<CaseId>,
}

/// What the panels did in a period.
#[derive(Debug, Clone)]
pub(super) struct Records {
    pub sittings: Vec<Sitting>,
    pub bookings: Vec<BookedCase>,
    /// Decisions of the period that are in force.
    pub decisions: Vec<Decision>,
    pub tasks: Vec<DueTask>,
}

/// Reads the records of a period, and keeps those that the report counts.
pub(super) async fn load(
    context: &CouncilContext,
    audience: &Audience,
    cases: &CountedCases,
    period: Period,
) -> Result<Records, ServiceError> {
    let work = context.work();
    let mut records =
        work.list(async move |conn, caller| read(conn, &caller.council, period).await).await?;
    let is_counted = |id: CaseId| cases.children.contains(&id) || cases.carers.contains(&id);
    let counts = |id: Option<CaseId>| audience.team.is_none() || id.is_some_and(is_counted);
    // The records that stayed with a merged duplicate repeat those of the remaining case, and are not counted.
    let is_merged = |id: CaseId| cases.duplicates.contains(&id);
    records.decisions.retain(|decision| counts(Some(decision.case_id)));
    records.bookings.retain(|booking| !is_merged(booking.case_id) && counts(Some(booking.case_id)));
    records.tasks.retain(|task| !task.case_id.is_some_and(is_merged) && counts(task.case_id));
    Ok(records)
}

async fn read(
    conn: &mut Conn,
    council: &CouncilCode,
    period: Period,
) -> Result<Records, StoreError> {
    let (scope, from, to) = (CaseScope::all(), Some(period.from), Some(period.to));
    let sittings = all_pages(async |last: Option<&Sitting>| {
        let after = last.map(|sitting| (sitting.held_on, sitting.id));
        let page = SittingPage { descending: false, after: after.as_ref(), limit: PAGE };
        let filter = SittingFilter { from, to, ..SittingFilter::default() };
        sitting_list(conn, council, &filter, page).await
    })
    .await?;
    let decisions = all_pages(async |last: Option<&Decision>| {
        let after = last.map(|decision| (decision.decided_on, decision.id));
        let page = DecisionPage { descending: false, after: after.as_ref(), limit: PAGE };
        let filter = DecisionFilter { from, to, ..DecisionFilter::default() };
        decision_list(conn, council, &scope, &filter, page).await
    })
    .await?;
    let bookings = report_booking_list(conn, council, period).await?;
    let tasks = report_task_list(conn, council, period).await?;
    Ok(Records { sittings, bookings, decisions, tasks })
}

pub(super) async fn exception_reports(
    context: &CouncilContext,
) -> Result<ExceptionReports, ServiceError> {
    let work = context.work();
    work.list(async move |conn, caller| read_exception_reports(conn, &caller.council).await).await
}

async fn read_exception_reports(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<ExceptionReports, StoreError> {
    let scope = CaseScope::all();
    let reports = all_pages(async |last: Option<&ExceptionReport>| {
        let (filter, after) = (ReportFilter::default(), last.map(|report| report.id));
        exception_report_list(conn, council, &scope, &filter, after, PAGE).await
    })
    .await?;
    let reports = reports.into_iter().filter(|report| report.withdrawal.is_none());
    Ok(by_case(reports.map(|report| (report.case_id, report))))
}

/// Reads the page after the last record until a page is not full.
async fn all_pages<T>(
    mut page_after: impl AsyncFnMut(Option<&T>) -> Result<Vec<T>, StoreError>,
) -> Result<Vec<T>, StoreError> {
    let mut all: Vec<T> = Vec::new();
    loop {
        let page = page_after(all.last()).await?;
        let is_full = i64::try_from(page.len()).is_ok_and(|count| count >= PAGE);
        all.extend(page);
        if !is_full {
            return Ok(all);
        }
    }
}
