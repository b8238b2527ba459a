//! The records of a period from which reports are calculated.

use std::collections::{HashMap, HashSet};

use chrono::NaiveDate;
use permanence_cases::facts::child::{Child, children_load};
use permanence_cases::merged::duplicates;
use permanence_core::CouncilCode;
use permanence_core::calendar::Period;
use permanence_core::care::CodedValue;
use permanence_core::facts::Dictionary;
use permanence_drift::exception_reports::record::{ExceptionReport, ReportFilter};
use permanence_drift::exception_reports::store::exception_report_list;
use permanence_drift::findings::store::cases_after;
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

#[derive(Debug, Clone)]
pub struct Records {
    /// All children who are counted, also those whose case is closed.
    pub children: Vec<Child>,
    pub sittings: Vec<Sitting>,
    pub bookings: Vec<BookedCase>,
    /// Decisions of the period that are in force.
    pub decisions: Vec<Decision>,
    pub tasks: Vec<DueTask>,
    /// The exception reports of each case that are not withdrawn, oldest first.
    pub exception_reports: HashMap<CaseId, Vec<ExceptionReport>>,
}

/// A placement: one home, even if the legal status changes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Placement {
    pub started_on: NaiveDate,
    pub ended_on: Option<NaiveDate>,
    /// Code of the placement in the statutory return.
    pub code: String,
    /// Whether a period of care began with it.
    pub is_first: bool,
}

pub async fn load(
    context: &CouncilContext,
    audience: &Audience,
    period: Period,
) -> Result<Records, ServiceError> {
    let (audience, work) = (audience.clone(), context.work());
    work.list(async move |conn, caller| read(conn, &caller.council, &audience, period).await).await
}

async fn read(
    conn: &mut Conn,
    council: &CouncilCode,
    audience: &Audience,
    period: Period,
) -> Result<Records, StoreError> {
    let (scope, from, to) = (CaseScope::all(), Some(period.from), Some(period.to));
    let mut children = all_pages(async |last: Option<&Child>| {
        let (filter, after) = (audience.filter(), last.map(|child| child.case.id));
        let cases = cases_after(conn, council, &scope, &filter, after, PAGE).await?;
        children_load(conn, council, cases).await
    })
    .await?;
    let sittings = all_pages(async |last: Option<&Sitting>| {
        let after = last.map(|sitting| (sitting.held_on, sitting.id));
        let page = SittingPage { descending: false, after: after.as_ref(), limit: PAGE };
        let filter = SittingFilter { from, to, ..SittingFilter::default() };
        sitting_list(conn, council, &filter, page).await
    })
    .await?;
    let mut decisions = all_pages(async |last: Option<&Decision>| {
        let after = last.map(|decision| (decision.decided_on, decision.id));
        let page = DecisionPage { descending: false, after: after.as_ref(), limit: PAGE };
        let filter = DecisionFilter { from, to, ..DecisionFilter::default() };
        decision_list(conn, council, &scope, &filter, page).await
    })
    .await?;
    let reports = all_pages(async |last: Option<&ExceptionReport>| {
        let (filter, after) = (ReportFilter::default(), last.map(|report| report.id));
        exception_report_list(conn, council, &scope, &filter, after, PAGE).await
    })
    .await?;
    let reports = reports.into_iter().filter(|it| it.withdrawal.is_none());
    children.retain(|it| audience.counts(&it.case));
    let counted: HashSet<CaseId> = children.iter().map(|it| it.case.id).collect();
    let counts =
        |id: Option<CaseId>| audience.team.is_none() || id.is_some_and(|id| counted.contains(&id));
    decisions.retain(|decision| counts(Some(decision.case_id)));
    // The records that stayed with a merged duplicate repeat those of the remaining case, and are not counted.
    let merged = children.iter().flat_map(|child| duplicates(&child.case));
    let merged: Vec<_> = merged.map(|duplicate| duplicate.id).collect();
    children.retain(|it| !it.is_stated_carer());
    let mut bookings = report_booking_list(conn, council, period).await?;
    bookings.retain(|booking| !merged.contains(&booking.case_id) && counts(Some(booking.case_id)));
    let mut tasks = report_task_list(conn, council, period).await?;
    tasks
        .retain(|task| task.case_id.is_none_or(|id| !merged.contains(&id)) && counts(task.case_id));
    Ok(Records {
        children,
        sittings,
        bookings,
        decisions,
        tasks,
        exception_reports: by_case(reports.map(|report| (report.case_id, report))),
    })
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

/// The placements in the timeline of a child up to a day, in order. There are none if the child's records cannot be read.
#[must_use]
pub fn placements(child: &Child, until: NaiveDate) -> Vec<Placement> {
    let timeline = child.timeline(&Dictionary::default(), until).unwrap_or_default();
    let mut all = Vec::new();
    for time in timeline.times_in_care() {
        all.extend(time.placements.iter().map(|home| Placement {
            started_on: home.started_on,
            ended_on: home.ended_on,
            code: home.code.map(|it| it.code()).unwrap_or_default().to_owned(),
            is_first: home.started_on == time.started_on && !time.may_be_earlier,
        }));
    }
    all
}
