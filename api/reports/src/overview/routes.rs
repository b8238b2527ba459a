//! Everything about one child in one response. Permission: `cases.read`, within the caller's scope; each list also requires its
//! own permission.

use permanence_api_macros::op;
use permanence_cases::care_events::service::list_events;
use permanence_cases::care_events::views::CareEventView;
use permanence_cases::routes::CasePath;
use permanence_cases::service;
use permanence_cases::views::CaseView;
use permanence_drift::exception_reports::record::ReportFilter;
use permanence_drift::exception_reports::service as exception_reports;
use permanence_drift::exception_reports::views::ExceptionReportView;
use permanence_drift::exceptions::listing::exceptions;
use permanence_drift::exceptions::routes::view as exception_view;
use permanence_drift::exceptions::service::{ExceptionFilter, ExceptionQuestion, ExceptionSort};
use permanence_drift::trackers::lists as trackers;
use permanence_drift::trackers::record::EntryFilter;
use permanence_drift::trackers::views::TrackerEntryView;
use permanence_http::app::State;
use permanence_http::auth::{Authz, Scope, scope};
use permanence_http::{Json, Path, Reply, Routes};
use permanence_panel::bookings::lists as bookings;
use permanence_panel::bookings::record::BookingFilter;
use permanence_panel::bookings::views::BookingSummary;
use permanence_panel::decisions::record::DecisionFilter;
use permanence_panel::decisions::service as decisions;
use permanence_panel::decisions::views::DecisionSummary;
use permanence_panel::follow_ups::record::{FollowUp, FollowUpFilter};
use permanence_panel::follow_ups::routes::names;
use permanence_panel::follow_ups::views::FollowUpView;
use permanence_panel::forms::record::FormFilter;
use permanence_panel::forms::service as forms;
use permanence_panel::forms::views::FormSubmissionView;
use permanence_panel::people::names::Names;
use permanence_panel::tasks::service as tasks;
use permanence_service::CouncilContext;
use permanence_store::ids::CaseId;

use super::views::CaseOverview;
use crate::facts::known::list_facts;
use crate::facts::routes::CaseFactView;

/// Maximum number of entries in each list.
const MAX_ENTRIES: u16 = 200;

/// Registers these routes.
pub fn configure(routes: &mut Routes) {
    routes.add(get_case_overview);
}

/// The context for another permission of the caller; `None` without it.
async fn also<T: Scope>(
    who: &Authz<scope::CasesRead>,
    state: &State,
) -> Reply<Option<CouncilContext>> {
    match who.also::<T>(state).await {
        Ok(who) => Ok(Some(who.context()?)),
        Err(_) => Ok(None),
    }
}

/// Get a case with its records
///
/// Returns the case with its facts, care events, bookings, decisions, open tasks, findings of drift, reports, tracker entries
/// and forms, for a screen about one child. Each list has the entries of the operation that it names, at most 200.
#[op(get "/v1/councils/{council}/cases/{caseId}/overview", tag = "Cases", also(422, 503))]
async fn get_case_overview(
    who: Authz<scope::CasesRead>,
    path: Path<CasePath>,
    state: State,
) -> Reply<Json<CaseOverview>> {
    let (id, caller): (CaseId, _) = (path.case_id.into(), who.caller());
    let services = &state.services;
    let case = service::get(services, &caller, id).await?;
    let (facts, _) = list_facts(services, &caller, id, None, MAX_ENTRIES).await?;
    let (events, _) = list_events(services, &caller, id, Vec::new(), None, MAX_ENTRIES).await?;
    let events = events.iter().map(CareEventView::of).collect::<Reply<Vec<_>>>()?;
    let mut overview = CaseOverview {
        case: CaseView::from(&case),
        facts: facts.iter().map(CaseFactView::from).collect(),
        care_events: events,
        bookings: None,
        decisions: None,
        tasks: None,
        exceptions: None,
        exception_reports: None,
        tracker_entries: None,
        form_submissions: None,
    };
    if let Some(context) = also::<scope::PanelRead>(&who, &state).await? {
        let filter = BookingFilter { case_id: Some(id), ..BookingFilter::default() };
        let (found, _) = bookings::list(&context, filter, None, MAX_ENTRIES).await?;
        let view = |one: &bookings::Listed| {
            BookingSummary::new(&one.booking, one.decision_id, Some(&case))
        };
        overview.bookings = Some(found.iter().map(view).collect());
        let filter = DecisionFilter { case_id: Some(id), ..DecisionFilter::default() };
        let (found, _) = decisions::list(&context, filter, true, None, MAX_ENTRIES).await?;
        let view = |one| DecisionSummary::new(one, Some(&case));
        overview.decisions = Some(found.iter().map(view).collect());
        overview.tasks = Some(open_tasks(&context, id).await?);
    }
    if let Some(context) = also::<scope::ExceptionsRead>(&who, &state).await? {
        let as_of = services.today();
        let question = ExceptionQuestion {
            as_of,
            filter: ExceptionFilter { case_id: Some(id), ..ExceptionFilter::default() },
            sort: ExceptionSort::default(),
            after: None,
            limit: usize::from(MAX_ENTRIES),
        };
        let (found, _) = exceptions(services, &context.council, &context.caller, question).await?;
        let view = |one| exception_view(one, as_of);
        overview.exceptions = Some(found.into_iter().map(view).collect());
        let filter = ReportFilter { case_id: Some(id), ..ReportFilter::default() };
        let (found, _) = exception_reports::list(&context, filter, None, MAX_ENTRIES).await?;
        let names = Names::load(&context, [id], [], []).await?;
        let view = |one| ExceptionReportView::new(one, &names);
        overview.exception_reports = Some(found.iter().map(view).collect());
        let filter = EntryFilter { case_id: Some(id), left: true, ..EntryFilter::default() };
        let (found, _) = trackers::list(&context, filter, None, MAX_ENTRIES).await?;
        let view = |one| TrackerEntryView::new(one, &names);
        overview.tracker_entries = Some(found.iter().map(view).collect());
    }
    if let Some(context) = also::<scope::FormsRead>(&who, &state).await? {
        let filter = FormFilter::default();
        let (found, _) = forms::list(&context, Some(id), filter, None, MAX_ENTRIES).await?;
        overview.form_submissions = Some(found.iter().map(FormSubmissionView::from).collect());
    }
    Ok(Json(overview))
}

async fn open_tasks(context: &CouncilContext, id: CaseId) -> Reply<Vec<FollowUpView>> {
    let today = context.services.today();
    let filter = FollowUpFilter { case_id: Some(id), today, ..FollowUpFilter::default() };
    let (found, _) = tasks::list(context, filter, None, MAX_ENTRIES).await?;
    let found: Vec<FollowUp> = found.into_iter().map(|task| task.follow_up).collect();
    let names = names(context, &found).await?;
    Ok(found.iter().map(|one| FollowUpView::new(one, today).naming(one, &names)).collect())
}
