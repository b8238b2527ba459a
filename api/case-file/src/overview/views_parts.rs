//! Reads the parts of a child's overview. None depends on another, so the database gets their statements together.

use chrono::NaiveDate;
use permanence_cases::assessment::Assessment;
use permanence_cases::care_events::service::list_events;
use permanence_cases::care_events::views::CareEventView;
use permanence_cases::facts::sheet::Sheet;
use permanence_cases::record::Case;
use permanence_cases::retention;
use permanence_cases::views::CaseView;
use permanence_core::Capability;
use permanence_core::weekly::Progress;
use permanence_drift::exception_reports::record::ReportFilter;
use permanence_drift::exception_reports::service as exception_reports;
use permanence_drift::exception_reports::views::ExceptionReportView;
use permanence_drift::findings::listing::findings_of_child;
use permanence_drift::findings::routes::{ExceptionView, view as exception_view};
use permanence_drift::findings::service::{FindingFilter, FindingQuestion};
use permanence_drift::steps::is_done_by_review;
use permanence_drift::steps::sight::StepVisibility;
use permanence_drift::steps::views::StepForm;
use permanence_drift::trackers::decisions::FollowedDecisions;
use permanence_drift::trackers::lists as trackers;
use permanence_drift::trackers::views::TrackerEntryView;
use permanence_drift::weekly::views::OverdueReason;
use permanence_drift::weekly::views_child::{ChildStep, review_asked_by};
use permanence_drift::weekly::views_unchecked::NotChecked;
use permanence_drift::weekly::words;
use permanence_http::Reply;
use permanence_panel::bookings::lists as bookings;
use permanence_panel::bookings::record::BookingFilter;
use permanence_panel::bookings::views_summary::BookingSummary;
use permanence_panel::decisions::record::DecisionFilter;
use permanence_panel::decisions::requests::Requests;
use permanence_panel::decisions::service as decisions;
use permanence_panel::decisions::views_summary::DecisionSummary;
use permanence_panel::forms::record::FormFilter;
use permanence_panel::forms::service as forms;
use permanence_panel::forms::views::FormSubmissionView;
use permanence_panel::offers::bookings::BookingOffers;
use permanence_panel::offers::decisions::DecisionOffers;
use permanence_panel::offers::tasks::TaskOffers;
use permanence_panel::people::names::Names;
use permanence_panel::task_lists::service as tasks;
use permanence_panel::task_lists::titles::Titles;
use permanence_panel::tasks::record::{Task, TaskFilter};
use permanence_panel::tasks::views::FollowUpView;
use permanence_panel::trackers::record::EntryFilter;
use permanence_service::{CouncilContext, ServiceError};
use tokio::try_join;

use super::views::CaseOverview;
use super::views_case::case_view;
use super::views_deadlines::LaterDeadline;
use super::views_moves::BookingToCheck;
use super::views_story::{CarePicture, next_review_due_on};
use super::views_timeline::CareTimeline;
use crate::facts::known::of_sheet;
use crate::facts::routes::CaseFactView;

/// Maximum number of entries in each list.
const MAX_ENTRIES: u16 = 200;

/// The caller's context under each further permission; `None` unless that permission covers the case.
pub(super) struct PermittedContexts {
    pub(super) panel: Option<CouncilContext>,
    pub(super) drift: Option<CouncilContext>,
    pub(super) forms: Option<CouncilContext>,
}

#[derive(Default)]
struct PanelPart {
    bookings: Option<Vec<BookingSummary>>,
    decisions: Option<Vec<DecisionSummary>>,
    tasks: Option<Vec<FollowUpView>>,
    bookings_to_check: Option<Vec<BookingToCheck>>,
    review_asked_by: Option<NaiveDate>,
}

#[derive(Default)]
struct DriftPart {
    has_nothing_to_report: bool,
    progress: Option<Progress>,
    exceptions: Option<Vec<ExceptionView>>,
    other_reasons: Option<Vec<OverdueReason>>,
    steps: Option<Vec<ChildStep>>,
    later_deadlines: Vec<LaterDeadline>,
    waiting_for: Option<String>,
    next_review_due_on: Option<NaiveDate>,
    review_asked_by: Option<NaiveDate>,
    not_checked: Option<Vec<NotChecked>>,
    assessments: [Option<Assessment>; 3],
    reports: Option<Vec<ExceptionReportView>>,
    entries: Option<Vec<TrackerEntryView>>,
}

pub(super) async fn overview(
    context: &CouncilContext,
    permitted: &PermittedContexts,
    sheet: &Sheet<'_>,
) -> Reply<CaseOverview> {
    let CouncilContext { services, caller, .. } = context;
    let (child, case, today) = (sheet.child, &sheet.child.case, sheet.as_of);
    let (mut case, (events, _), panel, drift, form_submissions) = try_join!(
        Box::pin(case_part(context, case)),
        list_events(services, caller, case.id, Vec::new(), None, MAX_ENTRIES),
        Box::pin(panel_part(permitted.panel.as_ref(), sheet)),
        Box::pin(drift_part(permitted, sheet)),
        form_part(permitted.forms.as_ref(), case),
    )?;
    if drift.has_nothing_to_report {
        case.operations.refuse("createExceptionReport", "The child has no finding to report.");
        case.not_offered = Some(case.operations.not_offered());
    }
    let [route, plan, tracking] = drift.assessments;
    let (progress, policy) = (drift.progress.as_ref(), context.policy(today)?);
    let next_review_due_on = progress.and(drift.next_review_due_on);
    let review_asked_by = panel.review_asked_by.into_iter().chain(drift.review_asked_by).min();
    let has_plan = sheet.timeline.in_care().and(sheet.timeline.plan()).is_some();
    Ok(CaseOverview {
        id: case.id,
        etag: case.etag.clone(),
        case,
        facts: of_sheet(sheet, &caller.access.seal)
            .iter()
            .take(MAX_ENTRIES.into())
            .map(CaseFactView::from)
            .collect(),
        care_events: CareEventView::list(&events, &child.counting_events())?,
        timeline: CareTimeline::of(sheet, &caller.access.seal, context.council.has_tracking_day()),
        stage: progress.map(|it| it.stage),
        stage_since: progress.and_then(Progress::known_since),
        picture: CarePicture::of(sheet),
        plan_label: progress.map(|it| words::plan(it, policy.dictionary().vocabulary())),
        waiting_for: drift.waiting_for,
        last_review_on: progress.and_then(|it| it.last_review_on),
        next_review_due_on,
        earlier_review_due_on: review_asked_by
            .filter(|on| next_review_due_on.is_none_or(|in_law| *on < in_law)),
        not_checked: drift.not_checked,
        endorsement_forms: if has_plan { StepForm::of_endorsement(policy) } else { Vec::new() },
        bookings_to_check: panel.bookings_to_check,
        as_of: today,
        known_to: sheet.complete.episodes.to,
        steps: drift.steps,
        later_deadlines: progress.and(Some(drift.later_deadlines)),
        bookings: panel.bookings,
        decisions: panel.decisions,
        tasks: panel.tasks,
        exceptions: drift.exceptions,
        other_reasons: drift.other_reasons,
        route,
        plan,
        tracking,
        exception_reports: drift.reports,
        tracker_entries: drift.entries,
        form_submissions,
    })
}

async fn case_part(context: &CouncilContext, case: &Case) -> Result<CaseView, ServiceError> {
    let CouncilContext { services, caller, .. } = context;
    let retention = retention::service::get(services, caller, case).await?;
    let mut view = case_view(services, caller, case, &retention).await;
    let references = view.people.iter().filter_map(|one| one.person.clone());
    let names = Names::load(context, [], [], references).await?;
    for one in view.people.iter_mut().filter(|one| one.name.is_none()) {
        one.name = one.person.as_ref().and_then(|it| names.by_reference(it)).map(str::to_owned);
    }
    Ok(view)
}

async fn panel_part(
    reader: Option<&CouncilContext>,
    sheet: &Sheet<'_>,
) -> Result<PanelPart, ServiceError> {
    let Some(context) = reader else { return Ok(PanelPart::default()) };
    let (case, today) = (&sheet.child.case, sheet.as_of);
    let policy = context.policy(today)?;
    let bookings = async {
        let filter = BookingFilter { case_id: Some(case.id), ..BookingFilter::default() };
        let (all, _) = bookings::list_as_stored(context, filter, None, MAX_ENTRIES).await?;
        let offers = BookingOffers::of_list(context, &all).await?;
        let view = |one| BookingSummary::new(context, one, Some(case)).checked(&offers);
        let to_check = all.iter().filter_map(|it| BookingToCheck::of(it, sheet, policy));
        Ok::<_, ServiceError>((Some(all.iter().map(view).collect()), Some(to_check.collect())))
    };
    let decisions = async {
        let filter = DecisionFilter { case_id: Some(case.id), ..DecisionFilter::default() };
        let (all, _) = decisions::list(context, filter, true, None, MAX_ENTRIES).await?;
        let offers =
            DecisionOffers::of_list(context, &context.caller.scope, &all, |_| Some(case)).await?;
        let requests = Requests::load(context, &all).await?;
        let view = |one| DecisionSummary::new(one, context, Some(case), &offers, &requests);
        Ok(Some(all.iter().map(view).collect()))
    };
    let tasks = async {
        let filter = TaskFilter { case_id: Some(case.id), today, ..TaskFilter::default() };
        let (all, _) = tasks::list_as_stored(context, filter, None, MAX_ENTRIES).await?;
        let all: Vec<Task> = all.into_iter().map(|task| task.follow_up).collect();
        let people = all.iter().filter_map(|task| task.assignee_id);
        let names = Names::load(context, [], people, []).await?.with_case(case);
        let offers = TaskOffers::of_list(context, &all, |_| Some(case)).await?;
        let titles = Box::pin(Titles::load(context, &all)).await?;
        let view = |one| FollowUpView {
            title: Some(titles.of(one)),
            ..FollowUpView::listed(one, today, &names, &offers)
        };
        let reviews = all.iter().filter(|it| is_done_by_review(it.code.as_str(), policy));
        let review_asked_by = reviews.map(|it| it.due_on.unwrap_or(today)).min();
        Ok((Some(all.iter().map(view).collect()), review_asked_by))
    };
    let ((bookings, bookings_to_check), decisions, (tasks, review_asked_by)) =
        try_join!(bookings, decisions, tasks)?;
    Ok(PanelPart { bookings, decisions, tasks, bookings_to_check, review_asked_by })
}

async fn drift_part(
    permitted: &PermittedContexts,
    sheet: &Sheet<'_>,
) -> Result<DriftPart, ServiceError> {
    let Some(context) = &permitted.drift else { return Ok(DriftPart::default()) };
    let sight = StepVisibility::of(&context.caller, permitted.panel.as_ref().map(|it| &it.caller));
    let (case, today) = (&sheet.child.case, sheet.as_of);
    let filter = FindingFilter { case_id: Some(case.id), ..FindingFilter::default() };
    let question = FindingQuestion::first(usize::from(MAX_ENTRIES), filter, today);
    let reports = ReportFilter { case_id: Some(case.id), ..ReportFilter::default() };
    let entries = EntryFilter { case_id: Some(case.id), left: true, ..EntryFilter::default() };
    let capabilities =
        [Capability::Routing, Capability::PlanCheck, Capability::Tracking, Capability::Checkpoints];
    let facts = sheet.facts();
    let (found, (reports, _), (entries, _), [answers @ .., due_dates]) = try_join!(
        Box::pin(findings_of_child(context, sheet.child.clone(), &question, &sight)),
        exception_reports::list(context, reports, None, MAX_ENTRIES),
        trackers::list(context, entries, None, MAX_ENTRIES),
        context.ask_several(capabilities, today, facts.clone()),
    )?;
    let followed = FollowedDecisions::load(permitted.panel.as_ref(), &entries).await?;
    let names = Names::default().with_case(case);
    let policy = context.policy(today)?;
    let (listed, asked) = (found.listed.as_deref(), context.council.ask(today, facts).question);
    let notes = answers.iter().chain([&due_dates]).flat_map(|it| &it.findings);
    let mut not_checked =
        listed.map(|it| NotChecked::all(it, sheet, &asked, notes, policy)).unwrap_or_default();
    not_checked.truncate(MAX_ENTRIES.into());
    let steps = listed.map(|it| ChildStep::all(it, &sight, today, policy));
    Ok(DriftPart {
        later_deadlines: LaterDeadline::all(
            &due_dates,
            steps.as_deref().unwrap_or_default(),
            policy,
        ),
        not_checked: Some(not_checked),
        review_asked_by: listed.and_then(|it| review_asked_by(it, &sight, today, policy)),
        has_nothing_to_report: !found.is_reportable,
        progress: found.listed.as_ref().and_then(|it| it.tracked.progress.clone()),
        steps,
        waiting_for: found.listed.as_ref().and_then(|it| it.tracked.waiting_for()),
        next_review_due_on: next_review_due_on(&due_dates),
        other_reasons: found
            .listed
            .map(|it| OverdueReason::without_finding(&it, &sight, today, policy)),
        assessments: answers.map(|answer| Some(Assessment::of(&[&answer]))),
        exceptions: Some(
            found.exceptions.into_iter().map(|one| exception_view(one, today, policy)).collect(),
        ),
        reports: Some(ExceptionReportView::list(context, &reports, &names).await?),
        entries: Some(
            entries.iter().map(|one| TrackerEntryView::new(one, &names, &followed)).collect(),
        ),
    })
}

async fn form_part(
    reader: Option<&CouncilContext>,
    case: &Case,
) -> Result<Option<Vec<FormSubmissionView>>, ServiceError> {
    let Some(context) = reader else { return Ok(None) };
    let (all, _) =
        forms::list(context, Some(case.id), FormFilter::default(), None, MAX_ENTRIES).await?;
    Ok(Some(all.iter().map(FormSubmissionView::from).collect()))
}
