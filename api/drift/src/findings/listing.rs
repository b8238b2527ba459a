//! Lists the findings on overdue children page by page, sorted by case or by due date. It reads the cached results in
//! `weekly/caseload/`.

use std::ops::Bound;
use std::sync::Arc;

use chrono::{Datelike as _, NaiveDate};
use permanence_cases::facts::child::Child;
use permanence_core::Finding;
use permanence_core::weekly::Window;
use permanence_host::plugins::Council;
use permanence_panel::due_work::{DueWorkFor, Extent, catch_up};
use permanence_panel::people::names::Names;
use permanence_service::{Caller, CouncilContext, ServiceError, Services};

use super::service::{FindingCursor, FindingQuestion, FindingSort, ListedFinding, select};
use crate::steps::ChosenStep;
use crate::steps::sight::StepVisibility;
use crate::weekly::caseload::entry::Entry;
use crate::weekly::caseload::group::{ByTimeLimit, Group, merged};
use crate::weekly::caseload::{BATCH_SIZE, Selection};

/// Maximum number of cases searched for one page. The page is then returned as it is, even if short or empty, with a
/// cursor.
const MAX_SEARCHED: usize = 2_000;

/// A finding with its next step. The step is `None` if the finding is only information.
pub struct FindingWithStep {
    pub exception: ListedFinding,
    pub step: Option<ChosenStep>,
}

/// Lists findings of drift, with cases that have no `details`. Also returns the cursor of the next page, if there is one.
///
/// # Errors
/// Any error of the store or of the council's plugin. An incomplete list is never returned instead.
pub async fn exceptions(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    question: FindingQuestion,
) -> Result<(Vec<ListedFinding>, Option<FindingCursor>), ServiceError> {
    let (services, caller, council) = (services.clone(), caller.clone(), Arc::clone(council));
    let context = CouncilContext { services, caller, council };
    let (page, next) =
        page_with_steps(&context, &question, &StepVisibility::of(&context.caller, None)).await?;
    Ok((page.into_iter().map(|it| it.exception).collect(), next))
}

/// A page of findings, each with its next step as the reader may see it.
pub(super) async fn page_with_steps(
    context: &CouncilContext,
    question: &FindingQuestion,
    sight: &StepVisibility,
) -> Result<FoundPage, ServiceError> {
    let about = question.filter.case_id.map_or(DueWorkFor::Council, DueWorkFor::Case);
    catch_up(context, about, Extent::Status).await?;
    let cases = select(context, question.as_of, &question.filter).await?;
    page_of(context, &cases, question, sight).await
}

/// What the lists of drift say about one child.
pub struct ChildDrift {
    pub exceptions: Vec<FindingWithStep>,
    /// Whether an exception report can be made on the child.
    pub is_reportable: bool,
    /// The child's entry in the weekly list.
    pub listed: Option<Arc<Entry>>,
}

/// The first page of findings on one child. The caller has loaded the child within the scope, and has run the child's
/// due work.
pub async fn findings_of_child(
    context: &CouncilContext,
    child: Child,
    question: &FindingQuestion,
    sight: &StepVisibility,
) -> Result<ChildDrift, ServiceError> {
    let window = Window { as_of: question.as_of, weeks: Window::WEEKS };
    let cases = Selection::of_children(context, vec![child], window).await?;
    let listed = cases.groups.iter().find_map(|it| it.entries().next().cloned());
    let is_reportable = listed.as_ref().is_some_and(|it| it.is_reportable);
    let (exceptions, _) = page_of(context, &cases, question, sight).await?;
    Ok(ChildDrift { exceptions, is_reportable, listed })
}

async fn page_of(
    context: &CouncilContext,
    cases: &Selection<'_>,
    question: &FindingQuestion,
    sight: &StepVisibility,
) -> Result<FoundPage, ServiceError> {
    let (mut page, next) = match question.sort {
        FindingSort::Created => by_case(cases, question, sight).await?,
        _ => by_time_limit(cases, question, sight).await?,
    };
    let workers: Vec<String> =
        page.iter().filter_map(|it| it.exception.case.social_worker.clone()).collect();
    let names = Names::load(context, [], [], workers).await?;
    let policy = context.policy(question.as_of)?;
    for FindingWithStep { exception: row, .. } in &mut page {
        let worker = row.case.social_worker.as_deref();
        row.worker_name = worker.and_then(|it| names.by_reference(it)).map(str::to_owned);
        let (clauses, matter) = (&row.finding.clauses, row.finding.matter.as_ref());
        row.request_types = policy.requests_to_book(clauses, matter).to_vec();
    }
    Ok((page, next))
}

type FoundPage = (Vec<FindingWithStep>, Option<FindingCursor>);

async fn by_case(
    cases: &Selection<'_>,
    question: &FindingQuestion,
    sight: &StepVisibility,
) -> Result<FoundPage, ServiceError> {
    let (from, named) = match &question.after {
        Some(FindingCursor::OfCase(id, named)) => (Bound::Included(id), *named),
        _ => (Bound::Unbounded, 0),
    };
    let mut slots = merged(cases.groups.iter().map(|group| &group.slots), from).peekable();
    let mut found: Vec<FindingWithStep> = Vec::new();
    let mut searched = 0;
    loop {
        let some: Vec<_> = slots.by_ref().take(BATCH_SIZE).collect();
        cases.evaluate(&some).await?;
        for entry in some.iter().filter_map(|(_, slot)| slot.entry()) {
            let skip = if from == Bound::Included(&entry.case.id) { named } else { 0 };
            let admitted =
                entry.judged.findings.iter().filter_map(|it| admit(entry, it, question, sight));
            for (index, exception) in admitted.enumerate().skip(skip) {
                if found.len() == question.limit {
                    let next = found.last().map(|last| {
                        let is_same = last.exception.case.id == entry.case.id;
                        let named = if is_same { index } else { usize::MAX };
                        FindingCursor::OfCase(last.exception.case.id, named)
                    });
                    return Ok((found, next));
                }
                found.push(exception);
            }
        }
        searched += some.len();
        if slots.peek().is_none() {
            return Ok((found, None));
        }
        if searched >= MAX_SEARCHED {
            return Ok((found, some.last().map(|(id, _)| FindingCursor::OfCase(**id, usize::MAX))));
        }
    }
}

async fn by_time_limit(
    cases: &Selection<'_>,
    question: &FindingQuestion,
    sight: &StepVisibility,
) -> Result<FoundPage, ServiceError> {
    let latest_first = question.sort == FindingSort::LatestOverdue;
    let order = |day: Option<NaiveDate>| {
        let days = day.map(|day| i64::from(day.num_days_from_ce()));
        days.map_or(i64::MAX, |days| if latest_first { -days } else { days })
    };
    let sort = |group: &Group| {
        let mut all = ByTimeLimit::new();
        for entry in group.entries() {
            for (place, finding) in entry.judged.findings.iter().enumerate() {
                all.insert((order(finding.ran_out_on), entry.case.id, place), Arc::clone(entry));
            }
        }
        all
    };
    let sorted = match latest_first {
        true => cases.sums(|sums| &sums.latest_first, sort).await?,
        false => cases.sums(|sums| &sums.longest_first, sort).await?,
    };
    let after = match question.after {
        Some(FindingCursor::RanOut(day, case, place)) => Bound::Excluded((order(day), case, place)),
        _ => Bound::Unbounded,
    };
    let mut rest = merged(sorted.iter().map(Arc::as_ref), after.as_ref()).filter_map(
        |((.., place), entry)| {
            Some((*place, admit(entry, entry.judged.findings.get(*place)?, question, sight)?))
        },
    );
    let page: Vec<_> = rest.by_ref().take(question.limit).collect();
    let last = page.last().filter(|_| rest.next().is_some());
    let next = last.map(|(place, FindingWithStep { exception: it, .. })| {
        FindingCursor::RanOut(it.finding.ran_out_on, it.case.id, *place)
    });
    Ok((page.into_iter().map(|(_, exception)| exception).collect(), next))
}

/// Whether `other` is a later time limit in the same matter as `finding`, which began on or after the day of its
/// report. An example is the limit for the next report.
fn succeeds(other: &Finding, finding: &Finding, reported_on: NaiveDate) -> bool {
    other.code != finding.code
        && other.matter.is_some()
        && other.matter == finding.matter
        && other.ran_out_on.is_some()
        && other.since.is_some_and(|since| since >= reported_on)
}

/// A finding on a child with the report on it, if the filter admits it.
fn admit(
    entry: &Entry,
    finding: &Finding,
    question: &FindingQuestion,
    sight: &StepVisibility,
) -> Option<FindingWithStep> {
    if !question.filter.admits(finding) {
        return None;
    }
    let mut own = entry.reports.iter().filter(|report| report.is_about(finding)).peekable();
    let is_superseded = own.peek().is_some_and(|latest| latest.is_withdrawn);
    let report = own.find(|report| !report.is_withdrawn).filter(|report| {
        let is_due =
            report.dates.accepted_until.is_some_and(|day| day <= question.as_of || is_superseded)
                || report.overtaken_by(entry.tracked.progress.as_ref(), question.as_of).is_some();
        report.dates_for(finding).covers(finding)
            && !is_due
            && !entry.judged.findings.iter().any(|other| succeeds(other, finding, report.dates.on))
    });
    let is_wanted = question.filter.reported.is_none_or(|wanted| wanted == report.is_some());
    let exception = is_wanted.then(|| ListedFinding {
        case: entry.case.clone(),
        edition: Arc::clone(&entry.judged.edition),
        finding: finding.clone(),
        report_id: report.map(|report| report.id),
        worker_name: None,
        request_types: Vec::new(),
    })?;
    Some(FindingWithStep { exception, step: entry.step_on(finding, sight).cloned() })
}
