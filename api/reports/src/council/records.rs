//! The records of a period from which reports are calculated.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::child::{Child, children_load};
use permanence_cases::record::{CaseCursor, CaseFilter, CasePage, CaseSort};
use permanence_cases::store::case_list;
use permanence_core::calendar::Period;
use permanence_drift::exception_reports::record::ReportFilter;
use permanence_drift::exception_reports::store::exception_report_list;
use permanence_panel::decisions::record::{Decision, DecisionCursor, DecisionFilter, DecisionPage};
use permanence_panel::decisions::store_list::decision_list;
use permanence_panel::sittings::record::{Sitting, SittingFilter, SittingPage};
use permanence_panel::sittings::store::sitting_list;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, ExceptionReportId};
use permanence_store::{CaseScope, Conn, StoreError};
use serde_json::Value;

use super::store::{BookedCase, DueAction, report_action_list, report_booking_list};

/// Number of records read at a time.
const PAGE: i64 = 1_000;

/// The records of a period.
#[derive(Debug, Clone)]
pub struct Records {
    /// All children of the council, also those whose case is closed.
    pub children: Vec<Child>,
    /// Sittings of the period.
    pub sittings: Vec<Sitting>,
    /// Bookings on these sittings.
    pub bookings: Vec<BookedCase>,
    /// Decisions of the period that are in force.
    pub decisions: Vec<Decision>,
    /// Actions due in the period.
    pub actions: Vec<DueAction>,
    /// The last reasons given for the delay of each case, up to the end of the period.
    pub reasons: HashMap<CaseId, String>,
}

/// A placement: one home, even if the legal status changes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Placement {
    /// First day.
    pub started_on: NaiveDate,
    /// Last day.
    pub ended_on: Option<NaiveDate>,
    /// Code of the placement in the statutory return.
    pub code: String,
    /// Whether a period of care began with it.
    pub is_first: bool,
}

/// Loads the records of a period.
pub async fn load(context: &CouncilContext, period: Period) -> Result<Records, ServiceError> {
    let council = context.caller.council.clone();
    let work = async move |conn: &mut Conn| {
        let mut children: Vec<Child> = Vec::new();
        loop {
            let after = children.last().map(|child| CaseCursor::Created(child.case.id));
            let page = CasePage {
                sort: CaseSort::Created,
                descending: false,
                after: after.as_ref(),
                limit: PAGE,
            };
            let filter = CaseFilter::default();
            let cases = case_list(conn, &council, &CaseScope::all(), &filter, page).await?;
            let is_full = is_full(&cases);
            children.extend(children_load(conn, &council, cases).await?);
            if !is_full {
                break;
            }
        }
        let mut sittings: Vec<Sitting> = Vec::new();
        loop {
            let after = sittings.last().map(|sitting| (sitting.held_on, sitting.id));
            let page = SittingPage { descending: false, after: after.as_ref(), limit: PAGE };
            let (from, to) = (Some(period.from), Some(period.to));
            let filter = SittingFilter { from, to, ..SittingFilter::default() };
            let found = sitting_list(conn, &council, &filter, page).await?;
            let is_full = is_full(&found);
            sittings.extend(found);
            if !is_full {
                break;
            }
        }
        let mut decisions: Vec<Decision> = Vec::new();
        loop {
            let after: Option<DecisionCursor> =
                decisions.last().map(|decision| (decision.decided_on, decision.id));
            let page = DecisionPage { descending: false, after: after.as_ref(), limit: PAGE };
            let (from, to) = (Some(period.from), Some(period.to));
            let filter = DecisionFilter { from, to, ..DecisionFilter::default() };
            let found = decision_list(conn, &council, &CaseScope::all(), &filter, page).await?;
            let is_full = is_full(&found);
            decisions.extend(found);
            if !is_full {
                break;
            }
        }
        let mut reasons = HashMap::new();
        let mut after: Option<ExceptionReportId> = None;
        loop {
            let (scope, filter) = (CaseScope::all(), ReportFilter::default());
            let found = exception_report_list(conn, &council, &scope, &filter, after, PAGE).await?;
            let is_full = is_full(&found);
            after = found.last().map(|report| report.id);
            let known = found.into_iter().filter(|report| report.as_of <= period.to);
            reasons.extend(known.map(|report| (report.case_id, report.reasons)));
            if !is_full {
                break;
            }
        }
        Ok::<_, StoreError>(Records {
            children,
            sittings,
            bookings: report_booking_list(conn, &council, period).await?,
            decisions,
            actions: report_action_list(conn, &council, period).await?,
            reasons,
        })
    };
    Ok(context.services.store.list(work).await?)
}

fn is_full<T>(page: &[T]) -> bool {
    i64::try_from(page.len()).is_ok_and(|count| count >= PAGE)
}

/// The placements of a child up to a day, in order. An episode that begins because only the legal status changed continues the
/// placement before it, and so does a change of the placement's type with the same carer.
#[must_use]
pub fn placements(child: &Child, until: NaiveDate) -> Vec<Placement> {
    let said = |event: &CareEvent, name: &str| {
        event.details.get(name).and_then(Value::as_str).unwrap_or_default().to_owned()
    };
    let mut episodes: Vec<(NaiveDate, &CareEvent)> = child
        .events
        .iter()
        .filter(|event| event.kind == "episode" && event.withdrawn_on.is_none())
        .filter_map(|event| Some((event.started_on?, event)))
        .filter(|(start, _)| *start <= until)
        .collect();
    episodes.sort_by_key(|(start, event)| (*start, event.id));
    let mut all: Vec<Placement> = Vec::new();
    for (started_on, event) in episodes {
        let start = said(event, "start");
        let ended_on = event.ended_on.filter(|end| *end <= until);
        let code = said(event, "placement");
        match all.last_mut() {
            Some(last) if matches!(start.as_str(), "L" | "T" | "U") => {
                (last.ended_on, last.code) = (ended_on, code);
            }
            _ => all.push(Placement { started_on, ended_on, code, is_first: start == "S" }),
        }
    }
    all
}
