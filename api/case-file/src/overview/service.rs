//! Gathers the records of one child.

use chrono::NaiveDate;
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::care_events::service::list_events;
use permanence_cases::child::child_of;
use permanence_cases::facts::complete::Completeness;
use permanence_cases::record::Case;
use permanence_cases::retention::{self, Retention};
use permanence_cases::service as cases;
use permanence_core::care::Timeline;
use permanence_core::{Answer, Capability};
use permanence_drift::exception_reports::record::{ExceptionReport, ReportFilter};
use permanence_drift::exception_reports::service as exception_reports;
use permanence_drift::exceptions::listing::exception_page;
use permanence_drift::exceptions::service::{DriftException, ExceptionFilter, ExceptionQuestion};
use permanence_drift::trackers::lists as trackers;
use permanence_drift::trackers::record::{EntryFilter, TrackerEntry};
use permanence_panel::bookings::lists as bookings;
use permanence_panel::bookings::record::BookingFilter;
use permanence_panel::decisions::record::{Decision, DecisionFilter};
use permanence_panel::decisions::service as decisions;
use permanence_panel::follow_ups::record::{FollowUp, FollowUpFilter};
use permanence_panel::forms::record::{FormFilter, FormSubmission};
use permanence_panel::forms::service as forms;
use permanence_panel::people::names::Names;
use permanence_panel::tasks::service as tasks;
use permanence_service::{Caller, CouncilContext, ServiceError, Services};
use permanence_store::ids::{CareEventId, CaseId};

use crate::facts::known::{KnownFact, list_facts};

/// Maximum number of entries in each list.
const MAX_ENTRIES: u16 = 200;

/// The caller under each further permission; `None` without it.
pub(super) struct Readers {
    pub panel: Option<CouncilContext>,
    pub drift: Option<CouncilContext>,
    pub forms: Option<CouncilContext>,
}

/// A case with its records. A part that the caller may not read is `None`.
pub(super) struct Overview {
    pub today: NaiveDate,
    pub case: Case,
    pub retention: Retention,
    pub timeline: (Timeline, Completeness),
    pub facts: Vec<KnownFact>,
    pub events: Vec<CareEvent>,
    pub counting: Vec<CareEventId>,
    pub panel: Option<PanelRecords>,
    pub drift: Option<DriftRecords>,
    pub forms: Option<Vec<FormSubmission>>,
}

pub(super) struct PanelRecords {
    pub bookings: Vec<bookings::DatedBooking>,
    pub decisions: Vec<Decision>,
    pub tasks: Vec<FollowUp>,
    pub names: Names,
}

pub(super) struct DriftRecords {
    pub exceptions: Vec<DriftException>,
    pub reports: Vec<ExceptionReport>,
    pub entries: Vec<TrackerEntry>,
    /// The answers on route, plan and tracking.
    pub answers: [Answer; 3],
    pub names: Names,
}

pub(super) async fn overview(
    services: &Services,
    caller: &Caller,
    readers: Readers,
    id: CaseId,
) -> Result<Overview, ServiceError> {
    let today = services.today();
    let case = cases::get(services, caller, id).await?;
    let retention = retention::service::get(services, caller, &case).await?;
    let (facts, _) = list_facts(services, caller, id, None, MAX_ENTRIES).await?;
    let (events, _) = list_events(services, caller, id, Vec::new(), None, MAX_ENTRIES).await?;
    let context = services.context(caller.clone())?;
    let child = child_of(&context, id).await?;
    let sheet = child.sheet(context.policy(today)?.dictionary(), today)?;
    let timeline = (sheet.timeline, sheet.complete);
    let mut all = Overview {
        today,
        case,
        retention,
        timeline,
        facts,
        events,
        counting: child.counting_events(),
        panel: None,
        drift: None,
        forms: None,
    };
    if let Some(context) = &readers.panel {
        all.panel = Some(panel_records(context, id, today).await?);
    }
    if let Some(context) = &readers.drift {
        all.drift = Some(drift_records(context, id, today).await?);
    }
    if let Some(context) = &readers.forms {
        let filter = FormFilter::default();
        let (found, _) = forms::list(context, Some(id), filter, None, MAX_ENTRIES).await?;
        all.forms = Some(found);
    }
    Ok(all)
}

async fn panel_records(
    context: &CouncilContext,
    id: CaseId,
    today: NaiveDate,
) -> Result<PanelRecords, ServiceError> {
    let filter = BookingFilter { case_id: Some(id), ..BookingFilter::default() };
    let (bookings, _) = bookings::list_dated(context, filter, None, MAX_ENTRIES).await?;
    let filter = DecisionFilter { case_id: Some(id), ..DecisionFilter::default() };
    let (decisions, _) = decisions::list(context, filter, true, None, MAX_ENTRIES).await?;
    let filter = FollowUpFilter { case_id: Some(id), today, ..FollowUpFilter::default() };
    let (tasks, _) = tasks::list(context, filter, None, MAX_ENTRIES).await?;
    let tasks: Vec<FollowUp> = tasks.into_iter().map(|task| task.follow_up).collect();
    let cases = tasks.iter().filter_map(|task| task.case_id);
    let people = tasks.iter().filter_map(|task| task.assignee_id);
    let names = Names::load(context, cases, people, []).await?;
    Ok(PanelRecords { bookings, decisions, tasks, names })
}

async fn drift_records(
    context: &CouncilContext,
    id: CaseId,
    today: NaiveDate,
) -> Result<DriftRecords, ServiceError> {
    let CouncilContext { services, caller, council } = context;
    let filter = ExceptionFilter { case_id: Some(id), ..ExceptionFilter::default() };
    let question = ExceptionQuestion::first(usize::from(MAX_ENTRIES), filter, today);
    let (exceptions, _) = exception_page(services, council, caller, question).await?;
    let filter = ReportFilter { case_id: Some(id), ..ReportFilter::default() };
    let (reports, _) = exception_reports::list(context, filter, None, MAX_ENTRIES).await?;
    let names = Names::load(context, [id], [], []).await?;
    let filter = EntryFilter { case_id: Some(id), left: true, ..EntryFilter::default() };
    let (entries, _) = trackers::list(context, filter, None, MAX_ENTRIES).await?;
    let facts = child_of(context, id).await?.facts(context.policy(today)?.dictionary(), today)?;
    let capabilities = [Capability::Routing, Capability::PlanCheck, Capability::Tracking];
    let answers = context.ask_several(capabilities, today, facts).await?;
    Ok(DriftRecords { exceptions, reports, entries, answers, names })
}
