//! Computes the weekly list for a caller. Nothing is stored.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_cases::child::Child;
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::store::CaseFilter;
use permanence_core::weekly::{Assessment, Outlook, Window};
use permanence_core::{ClauseId, Code};
use permanence_panel::due_work::{About, Extent, catch_up};
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::Conn;

use super::earlier;
use super::lists::{Entry, Weekly};
use super::outlook::outlooks;
use crate::exceptions::judged::computed_cases;
use crate::exceptions::service::reports_of;
use crate::exceptions::store::{ReportOn, cases_after};

/// Number of cases read at a time.
const BATCH_SIZE: i64 = 2_000;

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
    let CouncilContext { services, caller, .. } = context;
    catch_up(context, About::Council, Extent::Status).await?;
    let (window, since, today) = (question.window, question.since, services.today());
    let board = (window.weeks == Window::WEEKS).then_some(&*services.weekly);
    let read =
        async move |conn: &mut Conn, caller: &Caller| cases(conn, caller, question, today).await;
    let compute = async |children: Vec<Child>| outlooks(context, &children, window).await;
    let found = computed_cases(services, caller, board, window.as_of, read, compute).await?;
    let cases: Vec<&Case> = found.iter().map(|(case, _)| case).collect();
    let reports = reports_of(services, caller, cases.iter().map(|it| it.id).collect()).await?;
    let before = match since {
        Some(day) => earlier::outlooks_on(context, &cases, day, window.as_of).await?,
        None => HashMap::new(),
    };
    let mut entries = Vec::with_capacity(found.len());
    for (case, outlook) in found {
        let reports = reports.get(&case.id).map(Vec::as_slice).unwrap_or_default();
        let is_open = earlier::was_open(&case, window.as_of);
        let now = if is_open { assess(&outlook, window, reports) } else { Assessment::default() };
        let (new, resolved) = since.map_or_else(Default::default, |as_of| {
            let then =
                before.get(&case.id).map(|it| assess(it, Window { as_of, weeks: 0 }, reports));
            let then = then.unwrap_or_default();
            (now.new_since(&then), now.resolved_since(&then, as_of))
        });
        let situation = outlook.situation.clone();
        entries.push(Entry { case, is_open, situation, now, new, resolved });
    }
    let policy = context.policy(window.as_of)?;
    let is_untracked_step = |clause: &ClauseId| {
        !context.council.has_tracking_day()
            && policy.rules_of(clause).any(|rule| rule.step.is_some())
    };
    Ok(Weekly::new(window, since, entries, policy.dictionary(), is_untracked_step))
}

pub(super) fn assess(outlook: &Outlook, window: Window, reports: &[ReportOn]) -> Assessment {
    Assessment::of(outlook, window, |code: &Code| {
        let mut made = reports.iter().filter(|report| report.dates.on <= window.as_of);
        made.find(|report| report.code == *code).map(|report| report.dates)
    })
}

/// The cases that are open, or may have been on one of the days in question.
async fn cases(
    conn: &mut Conn,
    caller: &Caller,
    question: WeeklyQuestion,
    today: NaiveDate,
) -> Result<Vec<Case>, ServiceError> {
    let first = question.since.unwrap_or(question.window.as_of);
    let filter = CaseFilter {
        status: if first < today { Vec::new() } else { vec![CaseStatus::Open] },
        social_worker: question.social_worker,
        team: question.team,
        ..CaseFilter::default()
    };
    // The end of care is often recorded days after it.
    let then = question.since.map(earlier::end_of);
    let changed =
        |case: &Case| then.is_some_and(|it| case.created_at < it && it <= case.updated_at);
    let (mut all, mut after) = (Vec::new(), None);
    loop {
        let cases =
            cases_after(conn, &caller.council, &caller.scope, &filter, after, BATCH_SIZE).await?;
        let Some(last) = cases.last() else { return Ok(all) };
        after = Some(last.id);
        all.extend(
            cases.into_iter().filter(|case| earlier::was_open(case, first) || changed(case)),
        );
    }
}
