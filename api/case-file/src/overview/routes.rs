//! Everything about one child in one response. Permission: `cases.read`, within the caller's scope; each list also requires its
//! own permission.

use chrono::NaiveDate;
use permanence_api_macros::op;
use permanence_cases::assessment::Assessment;
use permanence_cases::care_events::service::list_events;
use permanence_cases::care_events::views::CareEventView;
use permanence_cases::child::child_of;
use permanence_cases::facts::sheet::Sheet;
use permanence_cases::record::Case;
use permanence_cases::retention;
use permanence_cases::routes::CasePath;
use permanence_cases::service as cases;
use permanence_cases::views::{CaseOffers, CaseView};
use permanence_core::Capability;
use permanence_drift::exception_reports::record::ReportFilter;
use permanence_drift::exception_reports::service as exception_reports;
use permanence_drift::exception_reports::views::ExceptionReportView;
use permanence_drift::exceptions::listing::exceptions_of_child;
use permanence_drift::exceptions::routes::view as exception_view;
use permanence_drift::exceptions::service::{ExceptionFilter, ExceptionQuestion};
use permanence_drift::trackers::lists as trackers;
use permanence_drift::trackers::record::EntryFilter;
use permanence_drift::trackers::views::TrackerEntryView;
use permanence_http::auth::{Authz, Scope, scope};
use permanence_http::{Json, Path, Reply, Routes};
use permanence_panel::bookings::lists as bookings;
use permanence_panel::bookings::record::BookingFilter;
use permanence_panel::bookings::views_summary::BookingSummary;
use permanence_panel::decisions::record::DecisionFilter;
use permanence_panel::decisions::service as decisions;
use permanence_panel::decisions::views::DecisionSummary;
use permanence_panel::due_work::{About, Extent, catch_up};
use permanence_panel::follow_ups::record::{FollowUp, FollowUpFilter};
use permanence_panel::follow_ups::views::FollowUpView;
use permanence_panel::forms::record::FormFilter;
use permanence_panel::forms::service as forms;
use permanence_panel::forms::views::FormSubmissionView;
use permanence_panel::offers::bookings::BookingOffers;
use permanence_panel::offers::decisions::DecisionOffers;
use permanence_panel::offers::tasks::TaskOffers;
use permanence_panel::people::names::Names;
use permanence_panel::tasks::service as tasks;
use permanence_service::{CouncilContext, ServiceError};
use tokio::try_join;

use super::views::CaseOverview;
use super::views_timeline::CareTimeline;
use crate::facts::known::of_sheet;
use crate::facts::routes::CaseFactView;

/// Maximum number of entries in each list.
const MAX_ENTRIES: u16 = 200;

pub fn configure(routes: &mut Routes) {
    routes.add(get_case_overview);
}

/// The context for another permission of the caller; `None` without it.
pub(crate) async fn also<T: Scope>(who: &Authz<impl Scope>) -> Reply<Option<CouncilContext>> {
    who.if_permitted::<T>().await?.map(|who| who.context()).transpose()
}

/// Get a case with its records
///
/// Returns the case with its facts, care events, bookings, decisions, open tasks, findings of drift, reports, tracker entries
/// and forms, and what the council's rules say about its route, plan and tracking, for a screen about one child. Each list has
/// the entries of the operation that it names, at most 200.
#[op(get "/v1/councils/{council}/cases/{caseId}/overview", tag = "Cases", also(422, 503))]
async fn get_case_overview(
    who: Authz<scope::CasesRead>,
    path: Path<CasePath>,
) -> Reply<Json<CaseOverview>> {
    let panel_reader = also::<scope::PanelRead>(&who).await?;
    let drift_reader = also::<scope::ExceptionsRead>(&who).await?;
    let form_reader = also::<scope::FormsRead>(&who).await?;
    let (context, today) = (who.context()?, who.services().today());
    let case = cases::get(&context.services, &context.caller, path.case_id.into()).await?;
    let extent = if panel_reader.is_some() { Extent::All } else { Extent::Status };
    catch_up(&context, About::Case(case.id), extent).await?;
    let child = child_of(&context, case.id).await?;
    let sheet = child.sheet(context.policy(today)?.dictionary(), today)?;
    let mut view = care_records(&context, &sheet).await?;
    if let Some(reader) = &panel_reader {
        add_panel_records(&mut view, reader, &case, today).await?;
    }
    if let Some(reader) = &drift_reader {
        add_drift_records(&mut view, reader, &sheet).await?;
    }
    if let Some(reader) = &form_reader {
        let filter = FormFilter::default();
        let (forms, _) = forms::list(reader, Some(case.id), filter, None, MAX_ENTRIES).await?;
        view.form_submissions = Some(forms.iter().map(FormSubmissionView::from).collect());
    }
    let references = view.case.people.iter().filter_map(|one| one.person.clone());
    let names = Names::load(&context, [], [], references).await?;
    for one in view.case.people.iter_mut().filter(|one| one.name.is_none()) {
        one.name = one.person.as_ref().and_then(|it| names.by_reference(it)).map(str::to_owned);
    }
    Ok(Json(view))
}

/// The overview with the parts that need no further permission.
async fn care_records(context: &CouncilContext, sheet: &Sheet<'_>) -> Reply<CaseOverview> {
    let CouncilContext { services, caller, .. } = context;
    let (child, case) = (sheet.child, &sheet.child.case);
    let (retention, (events, _)) = try_join!(
        retention::service::get(services, caller, case),
        list_events(services, caller, case.id, Vec::new(), None, MAX_ENTRIES),
    )?;
    let offers = CaseOffers::of_one(services, caller, Some(case), None).await;
    Ok(CaseOverview {
        case: CaseView::new(case, &retention).checked(case, &offers),
        facts: of_sheet(sheet).iter().take(MAX_ENTRIES.into()).map(CaseFactView::from).collect(),
        care_events: CareEventView::list(&events, &child.counting_events())?,
        timeline: CareTimeline::of(&sheet.timeline, sheet.complete),
        bookings: None,
        decisions: None,
        tasks: None,
        exceptions: None,
        route: None,
        plan: None,
        tracking: None,
        exception_reports: None,
        tracker_entries: None,
        form_submissions: None,
    })
}

async fn add_panel_records(
    view: &mut CaseOverview,
    context: &CouncilContext,
    case: &Case,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    let filter = BookingFilter { case_id: Some(case.id), ..BookingFilter::default() };
    let bookings = bookings::list_as_stored(context, filter, None, MAX_ENTRIES);
    let filter = DecisionFilter { case_id: Some(case.id), ..DecisionFilter::default() };
    let decisions = decisions::list(context, filter, true, None, MAX_ENTRIES);
    let filter = FollowUpFilter { case_id: Some(case.id), today, ..FollowUpFilter::default() };
    let tasks = tasks::list_as_stored(context, filter, None, MAX_ENTRIES);
    let ((bookings, _), (decisions, _), (tasks, _)) = try_join!(bookings, decisions, tasks)?;
    let tasks: Vec<FollowUp> = tasks.into_iter().map(|task| task.follow_up).collect();
    let cases = tasks.iter().filter_map(|task| task.case_id);
    let people = tasks.iter().filter_map(|task| task.assignee_id);
    let names = Names::load(context, cases, people, []).await?;

    let offers = BookingOffers::of_list(context, &bookings).await?;
    view.bookings = Some(
        bookings
            .iter()
            .map(|one| BookingSummary::new(one, Some(case), today).checked(&offers))
            .collect(),
    );
    let offers = DecisionOffers::of_list(context, &context.caller.scope, &decisions).await?;
    view.decisions =
        Some(decisions.iter().map(|one| DecisionSummary::new(one, Some(case), &offers)).collect());
    let offers = TaskOffers::of_list(context, &tasks, |_| Some(case)).await?;
    view.tasks =
        Some(tasks.iter().map(|one| FollowUpView::listed(one, today, &names, &offers)).collect());
    Ok(())
}

async fn add_drift_records(
    view: &mut CaseOverview,
    context: &CouncilContext,
    sheet: &Sheet<'_>,
) -> Result<(), ServiceError> {
    let (id, today) = (sheet.child.case.id, sheet.as_of);
    let filter = ExceptionFilter { case_id: Some(id), ..ExceptionFilter::default() };
    let question = ExceptionQuestion::first(usize::from(MAX_ENTRIES), filter, today);
    let reports = ReportFilter { case_id: Some(id), ..ReportFilter::default() };
    let entries = EntryFilter { case_id: Some(id), left: true, ..EntryFilter::default() };
    let capabilities = [Capability::Routing, Capability::PlanCheck, Capability::Tracking];
    let (_, exceptions, (reports, _), (entries, _), names, answers) = try_join!(
        // This permission may cover fewer cases.
        cases::get(&context.services, &context.caller, id),
        Box::pin(exceptions_of_child(context, sheet.child.clone(), &question)),
        exception_reports::list(context, reports, None, MAX_ENTRIES),
        trackers::list(context, entries, None, MAX_ENTRIES),
        Names::load(context, [id], [], []),
        context.ask_several(capabilities, today, sheet.facts()),
    )?;

    [view.route, view.plan, view.tracking] = answers.map(|answer| Some(Assessment::of(&[&answer])));
    view.exceptions = Some(exceptions.into_iter().map(|one| exception_view(one, today)).collect());
    view.exception_reports = Some(ExceptionReportView::list(context, &reports, &names).await?);
    view.tracker_entries =
        Some(entries.iter().map(|one| TrackerEntryView::new(one, &names)).collect());
    Ok(())
}
