//! Drift: overdue children under the council's policy, and the due dates of a case.
//!
//! Nothing is stored: results are computed from the current records and the policy edition of the requested date.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_cases::facts::child::{Child, child_load, children_load};
use permanence_cases::record::{Case, CaseKind, CaseStatus};
use permanence_cases::store::CaseFilter;
use permanence_core::evaluation::Severity;
use permanence_core::weekly::Window;
use permanence_core::{Answer, Capability, Certainty, ClauseId, Code, Finding};
use permanence_host::plugins::Council;
use permanence_panel::due_work::{DueWorkFor, Extent, catch_up};
use permanence_service::calendar::Calendar;
use permanence_service::{Caller, CouncilContext, ServiceError, Services};
use permanence_store::ids::{CaseId, ExceptionReportId};
use serde::{Deserialize, Serialize};

use super::store::cases_after;
use crate::weekly::caseload::Selection;
use crate::weekly::caseload::group::Group;
use crate::weekly::service::WeeklyQuestion;

pub use crate::weekly::caseload::group::FindingCounts;

/// Filter for findings; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct FindingFilter {
    pub case_id: Option<CaseId>,
    pub social_worker: Vec<String>,
    pub team: Vec<String>,
    /// Findings with a report, or without one.
    pub reported: Option<bool>,
    /// First and last date on which the time limit ran out.
    pub ran_out: (Option<NaiveDate>, Option<NaiveDate>),
    pub codes: Vec<Code>,
    pub clauses: Vec<ClauseId>,
    pub certainty: Vec<Certainty>,
    pub severity: Vec<Severity>,
    pub responsible: Vec<Code>,
}

/// Position of the last finding of a page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum FindingCursor {
    /// In the order of cases: the case, and the number of its findings already returned.
    OfCase(CaseId, usize),
    /// In the order of time limits: the end of the time limit, the case, and the place among its findings.
    RanOut(Option<NaiveDate>, CaseId, usize),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum FindingSort {
    /// In the order in which the cases were created.
    #[default]
    Created,
    /// The longest overdue first; findings without a date come last.
    LongestOverdue,
    /// The latest first; findings without a date come last.
    LatestOverdue,
}

#[derive(Debug, Clone)]
pub struct FindingQuestion {
    pub as_of: NaiveDate,
    pub filter: FindingFilter,
    pub sort: FindingSort,
    /// Position of the last finding of the previous page.
    pub after: Option<FindingCursor>,
    pub limit: usize,
}

/// A finding of drift on a case.
#[derive(Debug, Clone, PartialEq)]
pub struct ListedFinding {
    pub case: Case,
    pub edition: Arc<str>,
    pub finding: Finding,
    /// The latest report on the finding, if it was made since the time limit ran out.
    pub report_id: Option<ExceptionReportId>,
    /// Name of the child's social worker, if a person has their reference.
    pub worker_name: Option<String>,
    /// The types of request as which the policy wants the case booked.
    pub request_types: Vec<Code>,
}

impl FindingQuestion {
    /// The first findings, in the order of cases.
    pub fn first(limit: usize, filter: FindingFilter, as_of: NaiveDate) -> Self {
        Self { as_of, filter, sort: FindingSort::Created, after: None, limit }
    }
}

impl FindingFilter {
    pub fn admits(&self, finding: &Finding) -> bool {
        let (from, to) = self.ran_out;
        let ran_out = |fits: &dyn Fn(NaiveDate) -> bool| finding.ran_out_on.is_some_and(fits);
        from.is_none_or(|from| ran_out(&|day| day >= from))
            && to.is_none_or(|to| ran_out(&|day| day <= to))
            && allows(&self.codes, [&finding.code])
            && allows(&self.clauses, &finding.clauses)
            && allows(&self.certainty, [&finding.certainty])
            && allows(&self.severity, [&finding.severity])
            && allows(&self.responsible, &finding.responsible_role)
    }
}

/// Whether a filter is empty, or has one of the values.
fn allows<'a, T: PartialEq>(filter: &'a [T], values: impl IntoIterator<Item = &'a T>) -> bool {
    filter.is_empty() || values.into_iter().any(|value| filter.contains(value))
}

/// Counts the findings that [`exceptions`](super::listing::exceptions) lists, without identifying a child.
pub async fn count_findings(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    as_of: NaiveDate,
) -> Result<FindingCounts, ServiceError> {
    let (services, caller, council) = (services.clone(), caller.clone(), Arc::clone(council));
    let context = CouncilContext { services, caller, council };
    catch_up(&context, DueWorkFor::Council, Extent::Status).await?;
    let cases = select(&context, as_of, &FindingFilter::default()).await?;
    let mut all = FindingCounts::default();
    for some in cases.sums(|sums| &sums.counts, count).await? {
        all.cases += some.cases;
        all.cases_with_findings += some.cases_with_findings;
        for (key, counted) in &some.counts {
            let of_clause = all.counts.entry(key.clone()).or_default();
            for (certainty, count) in counted {
                *of_clause.entry(*certainty).or_default() += count;
            }
        }
    }
    Ok(all)
}

fn count(group: &Group) -> FindingCounts {
    let mut counts = FindingCounts::default();
    let entries = group.entries().filter(|entry| entry.is_in_caseload);
    for findings in entries.map(|entry| &entry.judged.findings) {
        counts.cases += 1;
        let known = findings.iter().any(|finding| finding.certainty != Certainty::CannotBeKnown);
        counts.cases_with_findings += usize::from(known);
        for finding in findings {
            for clause in &finding.clauses {
                let of_clause =
                    counts.counts.entry((clause.clone(), finding.code.clone())).or_default();
                *of_clause.entry(finding.certainty).or_default() += 1;
            }
        }
    }
    counts
}

/// The case that a filter names, or else the cases that it admits.
pub(super) async fn select<'a>(
    context: &'a CouncilContext,
    as_of: NaiveDate,
    filter: &FindingFilter,
) -> Result<Selection<'a>, ServiceError> {
    if let Some(id) = filter.case_id {
        return Selection::of_case(context, id, as_of).await;
    }
    // Today's results are shared with the weekly list, which also looks ahead.
    let weeks = if as_of == context.services.today() { Window::WEEKS } else { 0 };
    let question = WeeklyQuestion {
        window: Window { as_of, weeks },
        since: None,
        social_worker: filter.social_worker.clone(),
        team: filter.team.clone(),
    };
    Selection::of(context, &question, false).await
}

/// Returns the due dates of a case as of a day, with the answer of each clause.
pub async fn checkpoints(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    case_id: CaseId,
    as_of: NaiveDate,
) -> Result<Answer, ServiceError> {
    let context = services.context(caller.clone())?;
    catch_up(&context, DueWorkFor::Case(case_id), Extent::Status).await?;
    let work = services.work(caller);
    let child = work.list(async move |conn, caller| {
        child_load(conn, &caller.council, &caller.scope, case_id).await
    });
    let child = child.await?.ok_or(ServiceError::NotFound)?;
    let policy = council.policy().on(as_of).ok_or(ServiceError::NotFound)?;
    let mut facts = child.facts(policy.dictionary(), as_of)?;
    Calendar::of(&context, policy, &[Capability::Checkpoints], as_of)
        .await?
        .add_to(policy, &mut facts);
    let asked = council.ask(as_of, facts);
    let mut answers = council.evaluate_batch(Capability::Checkpoints, vec![asked]).await?;
    answers.pop().ok_or(ServiceError::NotFound)
}

/// Returns the children's open cases within the caller's scope after a given one, oldest first, with the records from which their
/// facts are derived.
pub async fn caseload(
    services: &Services,
    caller: &Caller,
    after: Option<CaseId>,
    limit: i64,
) -> Result<Vec<Child>, ServiceError> {
    let work = services.work(caller);
    work.list(async move |conn, caller| {
        let (status, kind) = (vec![CaseStatus::Open], Some(CaseKind::Child));
        let filter = CaseFilter { status, kind, ..CaseFilter::default() };
        let cases =
            cases_after(conn, &caller.council, &caller.scope, &filter, after, limit).await?;
        children_load(conn, &caller.council, cases).await
    })
    .await
}
