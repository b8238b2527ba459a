//! Computes the weekly list for a caller. Nothing is stored.

use chrono::NaiveDate;
use permanence_cases::record::CaseStatus;
use permanence_cases::service::visible;
use permanence_core::weekly::{Assessment, Outlook, Window};
use permanence_core::{ClauseId, Finding};
use permanence_panel::due_work::{About, Extent, catch_up};
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::caseload::Selection;
use super::caseload::group::Group;
use super::lists::{Lists, Weekly};
use super::store::ReportOn;

/// Request for the weekly list; an empty filter does not restrict it.
#[derive(Debug, Clone)]
pub struct WeeklyQuestion {
    /// The day of the list, and how far it looks ahead.
    pub window: Window,
    /// An earlier day with whose list it is compared.
    pub since: Option<NaiveDate>,
    pub social_worker: Vec<String>,
    pub team: Vec<String>,
}

impl WeeklyQuestion {
    /// All children on a day, with the usual window.
    pub fn on(as_of: NaiveDate) -> Self {
        let window = Window { as_of, weeks: Window::WEEKS };
        Self { window, since: None, social_worker: Vec::new(), team: Vec::new() }
    }
}

/// Assesses every child within the caller's scope.
///
/// # Errors
/// Any error of the store or of the council's plugin. An incomplete list is never returned instead.
pub async fn weekly(
    context: &CouncilContext,
    question: WeeklyQuestion,
) -> Result<Weekly, ServiceError> {
    catch_up(context, About::Council, Extent::Status).await?;
    let (window, since) = (question.window, question.since);
    let has_closed = since.unwrap_or(window.as_of) < context.services.today();
    let cases = Selection::of(context, &question, has_closed).await?;
    let sort = |group: &Group| Lists::of(group, window.as_of, since.is_some());
    let parts = match since {
        Some(_) => cases.sums(|sums| &sums.compared_lists, sort).await?,
        None => cases.sums(|sums| &sums.lists, sort).await?,
    };
    let policy = context.policy(window.as_of)?;
    let is_untracked_step = |clause: &ClauseId| {
        !context.council.has_tracking_day()
            && policy.rules_of(clause).any(|rule| rule.step.is_some())
    };
    Ok(Weekly::new(window, since, parts, policy.dictionary(), is_untracked_step))
}

/// Whether one of these cases is open.
pub(super) async fn has_open(
    context: &CouncilContext,
    ids: Vec<CaseId>,
) -> Result<bool, ServiceError> {
    let server = Caller::of_jobs(&context.caller.council);
    Ok(visible(&context.services, &server, ids)
        .await?
        .iter()
        .any(|it| it.status == CaseStatus::Open))
}

pub(crate) fn assess(outlook: &Outlook, window: Window, reports: &[ReportOn]) -> Assessment {
    Assessment::with_reports(outlook, window, |finding: &Finding| {
        let mut made = reports.iter().filter(|report| report.dates.on <= window.as_of);
        made.find(|report| report.is_about(finding)).map(|report| report.dates)
    })
}
