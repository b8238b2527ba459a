//! Computes the weekly list under the active rules and under a draft. Nothing is stored.
//!
//! There are no pages, because only the whole caseload shows that a clause applies to no child.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_core::evaluator::{Extent, Survey};
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Outlook, Window};
use permanence_core::{Capability, Finding};
use permanence_host::plugins::draft::{self, Questions};
use permanence_host::plugins::{Council, EvaluateError};
use permanence_panel::due_work::{self, DueWorkFor, catch_up};
use permanence_service::access::store::case_ids_within;
use permanence_service::calendar::Calendar;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::CaseId;

use super::changes::{Changes, ChildResult};
use crate::findings::service::caseload;
use crate::weekly::outlook::{ChildQuestions, questions};
use crate::weekly::service::assess;
use crate::weekly::store::{ReportOn, reports_on};

/// Location of the draft in a request.
pub const POINTER: &str = "/against/draft";

/// Number of cases read at a time.
const BATCH_SIZE: i64 = 200;
/// Maximum time for the rules of a draft, and what each child adds to it.
const TIME_LIMIT: Duration = Duration::from_secs(10);
const TIME_FOR_CHILD: Duration = Duration::from_millis(5);

/// One edition of the active rules and one of a draft.
struct Editions {
    council: Arc<Council>,
    window: Window,
    active: Edition,
    draft: Edition,
}

struct Edition {
    policy: Policy,
    survey: Survey,
    calendar: Calendar,
}

/// Compares the open cases that are in the caller's scope and in each of `scopes`.
///
/// # Errors
/// [`ServiceError::Invalid`] if the draft cannot read a stored fact or takes too long, and any error of the store or of
/// the council's plugin.
pub async fn compare(
    context: &CouncilContext,
    scopes: Vec<CaseScope>,
    as_of: NaiveDate,
    active: Policy,
    draft: Policy,
) -> Result<Changes, ServiceError> {
    catch_up(context, DueWorkFor::Council, due_work::Extent::Status).await?;
    let (council, window) = (Arc::clone(&context.council), Window { as_of, weeks: Window::WEEKS });
    let of_active = Calendar::of(context, &active, &[Capability::Exceptions], as_of).await?;
    let of_draft = Calendar::of(context, &draft, &[Capability::Exceptions], as_of).await?;
    let prepare = draft::in_turn(move || {
        let changes = Changes::new(&active, &draft);
        let active = Edition { survey: Survey::new(&active), policy: active, calendar: of_active };
        let draft = Edition { survey: Survey::new(&draft), policy: draft, calendar: of_draft };
        (Arc::new(Editions { council, window, active, draft }), changes)
    });
    let (editions, mut changes) = prepare.await?;
    let (mut after, mut time_left) = (None, TIME_LIMIT);
    loop {
        let children = caseload(&context.services, &context.caller, after, BATCH_SIZE).await?;
        let Some(last) = children.last() else { return Ok(changes) };
        after = Some(last.case.id);
        let (children, reports) = visible_with_reports(context, scopes.clone(), children).await?;
        let editions = Arc::clone(&editions);
        let work = draft::in_turn(move || {
            for child in &children {
                let reports = reports.get(&child.case.id).map(Vec::as_slice).unwrap_or_default();
                let time = editions.compare(child, reports, &mut changes)?;
                time_left = (time_left + TIME_FOR_CHILD).checked_sub(time).ok_or_else(too_slow)?;
            }
            Ok::<_, ServiceError>((changes, time_left))
        });
        (changes, time_left) = work.await??;
    }
}

async fn visible_with_reports(
    context: &CouncilContext,
    scopes: Vec<CaseScope>,
    mut children: Vec<Child>,
) -> Result<(Vec<Child>, HashMap<CaseId, Vec<ReportOn>>), ServiceError> {
    let work = context.work();
    work.list(async move |conn, caller| {
        for scope in scopes.iter().filter(|scope| **scope != caller.scope) {
            let ids: Vec<CaseId> = children.iter().map(|child| child.case.id).collect();
            let visible = case_ids_within(conn, &caller.council, scope, &ids).await?;
            children.retain(|child| visible.contains(&child.case.id));
        }
        let ids: Vec<CaseId> = children.iter().map(|child| child.case.id).collect();
        Ok::<_, ServiceError>((children, reports_on(conn, &caller.council, &ids).await?))
    })
    .await
}

impl Editions {
    /// Adds a child to the changes, and returns the time that the draft took. One child at a time, so that a slow draft is
    /// stopped early.
    fn compare(
        &self,
        child: &Child,
        reports: &[ReportOn],
        changes: &mut Changes,
    ) -> Result<Duration, ServiceError> {
        let judge = |edition: &Edition, asked: &ChildQuestions, findings, ahead| {
            let applying =
                edition.survey.of(&asked.now.question).map_err(|_| EvaluateError::ServerFault)?;
            let outlook = Outlook { situation: asked.situation.clone(), findings, ahead };
            let reports = ReportOn::in_force(reports, asked.progress().as_ref(), self.window.as_of);
            let lists = assess(&outlook, self.window, &reports);
            let unchecked = asked.unchecked(&outlook.findings, &edition.policy);
            let has_missing_data = lists.unknown.iter().any(|it| !unchecked.has_reason(it));
            let findings = outlook.findings;
            Ok::<_, EvaluateError>(ChildResult { lists, has_missing_data, findings, applying })
        };
        let (council, window) = (&*self.council, self.window);
        let active = questions(
            council,
            &self.active.policy,
            &self.active.calendar,
            child,
            window,
            window.as_of,
        )?;
        let wanted = [(Capability::Exceptions, Extent::Findings)];
        let answers = council.evaluate_several_here(wanted, &[&active.now, &active.ahead])?;
        let [now, ahead] = two(answers.into_iter().map(|[answer]| answer.findings).collect())?;
        let before = judge(&self.active, &active, now, ahead)?;

        let started = Instant::now();
        let draft = questions(
            council,
            &self.draft.policy,
            &self.draft.calendar,
            child,
            window,
            window.as_of,
        )?;
        check_readable(&active, &draft)?;
        let [of_active, of_draft] =
            [&active, &draft].map(|it| [&it.now.question, &it.ahead.question]);
        let [now, ahead] = two(draft::findings(
            council,
            Questions { policy: &self.active.policy, questions: &of_active },
            Questions { policy: &self.draft.policy, questions: &of_draft },
        )?)?;
        changes.add(&child.case, &before, &judge(&self.draft, &draft, now, ahead)?);
        changes.note_facts(&self.draft.policy, &draft.now.question);
        Ok(started.elapsed())
    }
}

/// The findings on the day of the list, and those at the end of its window.
fn two(findings: Vec<Vec<Finding>>) -> Result<[Vec<Finding>; 2], EvaluateError> {
    findings.try_into().map_err(|_| EvaluateError::ServerFault)
}

fn too_slow() -> ServiceError {
    let message = format!(
        "The rules of the draft need more than {} seconds, plus {} milliseconds for each child.",
        TIME_LIMIT.as_secs(),
        TIME_FOR_CHILD.as_millis()
    );
    ServiceError::invalid(POINTER, "draft_too_slow", message)
}

/// Refuses a draft that cannot read a stored fact which the active rules can read.
fn check_readable(active: &ChildQuestions, draft: &ChildQuestions) -> Result<(), ServiceError> {
    let Some(fact) = draft.rejected.difference(&active.rejected).next() else { return Ok(()) };
    let message = format!(
        "A stored value of the fact {} does not fit its type or its codes in the draft.",
        fact.camel()
    );
    Err(ServiceError::invalid(POINTER, "stored_fact_does_not_fit", message))
}
