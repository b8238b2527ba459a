//! Computes the weekly list for a caller. Nothing is stored.

use std::collections::HashMap;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::record::CaseStatus;
use permanence_cases::service::visible;
use permanence_core::identifier::spellings;
use permanence_core::weekly::{Assessment, Outlook, Reported, Window};
use permanence_core::{ClauseId, Finding};
use permanence_panel::due_work::{DueWorkFor, Extent, catch_up};
use permanence_panel::people::names::Names;
use permanence_returns::reference_key;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::caseload::group::Group;
use super::caseload::{A_WEEK, Selection};
use super::families::Families;
use super::filters::ChildFilters;
use super::lists::{GroupLists, Weekly};
use super::notes::CarriedFromLastReport;
use super::own_work::OwnWork;
use super::refused::refused_rows;
use super::store::{ReportOn, case_ids, is_of_law, merged_since};
use crate::steps::sight::StepVisibility;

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
    let cases = selected(context, &question).await?;
    lists(context, &cases, &question).await
}

/// Evaluates today's list and its comparison with last week, so that no one has to wait for them.
///
/// # Errors
/// As [`weekly`].
pub async fn prepare(context: &CouncilContext) -> Result<(), ServiceError> {
    let today = context.services.today();
    let question =
        WeeklyQuestion { since: today.checked_sub_days(A_WEEK), ..WeeklyQuestion::on(today) };
    weekly(context, question).await.map(drop)
}

/// Like [`weekly`], but only for the children who pass a request's filters.
pub(super) async fn weekly_of_some(
    context: &CouncilContext,
    filters: &ChildFilters,
    reader: Option<&OwnWork>,
    window: Window,
    since: Option<NaiveDate>,
) -> Result<Weekly, ServiceError> {
    let (social_worker, team) = (spellings(&filters.social_worker), spellings(&filters.team));
    let question = WeeklyQuestion { window, since, social_worker, team };
    let mut cases = selected(context, &question).await?;
    if let Some(keep) = filters.test(reader) {
        Box::pin(cases.narrow(keep)).await?;
    }
    lists(context, &cases, &question).await
}

async fn selected<'a>(
    context: &'a CouncilContext,
    question: &WeeklyQuestion,
) -> Result<Selection<'a>, ServiceError> {
    catch_up(context, DueWorkFor::Council, Extent::Status).await?;
    let has_closed = question.since.unwrap_or(question.window.as_of) < context.services.today();
    Selection::of(context, question, has_closed).await
}

/// The references of a council's cases.
pub struct References {
    ids: HashMap<String, CaseId>,
    alike: HashMap<String, Vec<String>>,
}

impl References {
    /// # Errors
    /// Any error of the store.
    pub async fn load(context: &CouncilContext) -> Result<Self, ServiceError> {
        let read = context.work().list(async |conn, caller| case_ids(conn, &caller.council).await);
        let ids = read.await?;
        let alike = ids.keys().cloned().into_group_map_by(|it| reference_key(it));
        Ok(Self { ids, alike })
    }

    /// A reference as the cases have it, if a spreadsheet has added or dropped leading zeros.
    #[must_use]
    pub fn current(&self, reference: &str) -> String {
        match self.alike.get(&reference_key(reference)).map(Vec::as_slice) {
            Some([only]) => only.clone(),
            _ => reference.to_owned(),
        }
    }

    #[must_use]
    pub fn id(&self, reference: &str) -> Option<CaseId> {
        self.ids.get(reference).copied()
    }
}

/// The same as [`weekly`] for `permanence report`, with the children of an earlier report.
///
/// # Errors
/// As [`weekly`].
pub async fn weekly_after(
    context: &CouncilContext,
    question: WeeklyQuestion,
    references: &References,
    carried: CarriedFromLastReport<'_>,
) -> Result<Weekly, ServiceError> {
    catch_up(context, DueWorkFor::Council, Extent::Status).await?;
    let mut cases = Selection::of(context, &question, true).await?;
    let earlier = carried.earlier.iter().flat_map(|it| it.children.keys());
    cases.include(earlier.filter_map(|it| references.id(it)));
    cases.carried = Some(carried);
    let mut lists = lists(context, &cases, &question).await?;
    lists.sight = StepVisibility::whole();
    lists.families = Families::load(context, &lists).await?;
    Ok(lists)
}

/// Loads what the figures and changes need beyond the lists: merged cases, refused rows and the names of workers.
pub(super) async fn add_for_figures(
    context: &CouncilContext,
    lists: &mut Weekly,
) -> Result<(), ServiceError> {
    let since = lists.since.unwrap_or(lists.window.as_of);
    let merged = context
        .work()
        .list(async move |conn, caller| merged_since(conn, &caller.council, since).await);
    lists.merged = merged.await?;
    lists.refused_rows = refused_rows(context).await?;
    add_names(context, lists).await
}

pub(super) async fn add_names(
    context: &CouncilContext,
    lists: &mut Weekly,
) -> Result<(), ServiceError> {
    let workers = lists.children().filter_map(|it| it.case.social_worker.clone()).unique();
    lists.names = Names::load(context, [], [], workers.collect_vec()).await?;
    Ok(())
}

pub(super) async fn add_families(
    context: &CouncilContext,
    lists: &mut Weekly,
) -> Result<(), ServiceError> {
    lists.families = Families::load(context, lists).await?;
    Ok(())
}

async fn lists(
    context: &CouncilContext,
    cases: &Selection<'_>,
    question: &WeeklyQuestion,
) -> Result<Weekly, ServiceError> {
    let (window, since) = (question.window, question.since);
    let sort = |group: &Group| GroupLists::of(group, window.as_of, since.is_some());
    let parts = match since {
        Some(_) => cases.sums(|sums| &sums.compared_lists, sort).await?,
        None => cases.sums(|sums| &sums.lists, sort).await?,
    };
    let policy = context.policy(window.as_of)?;
    // A server starts to track the council's steps with its first import. `permanence report` has no such day unless
    // it is set.
    let is_untracked_step = |clause: &ClauseId| {
        context.services.store.is_temporary()
            && !context.council.has_tracking_day()
            && policy.rules_of(clause).any(|rule| rule.step.is_some())
    };
    let sight = StepVisibility::of(&context.caller, None);
    Ok(Weekly::new(window, since, parts, sight, policy.dictionary(), is_untracked_step))
}

/// Whether one of these cases is open.
pub(crate) async fn has_open(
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
    let is_under_both = |finding: &Finding| {
        let mut others = outlook.findings.iter().filter(|it| it.matter == finding.matter);
        is_of_law(&finding.clauses) && others.any(|it| !is_of_law(&it.clauses))
    };
    Assessment::of(outlook, window, |finding| {
        // A matter can be overdue under both the law and the policy. If a workbook does not say which it accepted,
        // only the policy's delay is accepted.
        let clear = reports.iter().filter(|it| it.is_of_law.is_some() || !is_under_both(finding));
        latest_report(finding, window, clear)
    })
}

pub(super) fn latest_report<'a>(
    finding: &Finding,
    window: Window,
    reports: impl IntoIterator<Item = &'a ReportOn>,
) -> Option<Reported> {
    let mut made = reports.into_iter().filter(|report| report.dates.on <= window.as_of);
    made.find(|report| report.is_about(finding)).map(|report| report.dates_for(finding))
}
