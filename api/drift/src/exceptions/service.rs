//! Drift: overdue children under the council's policy, and the due dates of a case.
//!
//! Nothing is stored: results are computed from the current records and the policy edition of the requested date.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_cases::child::{Child, child_load, children_load};
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::store::{CaseFilter, case_get};
use permanence_core::evaluation::Severity;
use permanence_core::{Answer, Capability, Certainty, ClauseId, Code, Finding};
use permanence_host::plugins::Council;
use permanence_panel::due_work::{About, Extent, catch_up};
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::Conn;
use permanence_store::ids::{CaseId, ExceptionReportId};
use serde::{Deserialize, Serialize};

use super::judged::{JudgedCase, ask, judged_cases};
use super::store::{ReportOn, cases_after, reports_on};

/// Number of cases read at a time.
const BATCH_SIZE: i64 = 2_000;

/// Filter for findings; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct ExceptionFilter {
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
pub enum ExceptionCursor {
    /// In the order of cases: the case, and the number of its findings already returned.
    OfCase(CaseId, usize),
    /// In the order of time limits: the end of the time limit, the case, and the place among its findings.
    RanOut(Option<NaiveDate>, CaseId, usize),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ExceptionSort {
    /// In the order in which the cases were created.
    #[default]
    Created,
    /// The longest overdue first; findings without a date come last.
    LongestOverdue,
    /// The latest first; findings without a date come last.
    LatestOverdue,
}

#[derive(Debug, Clone)]
pub struct ExceptionQuestion {
    pub as_of: NaiveDate,
    pub filter: ExceptionFilter,
    pub sort: ExceptionSort,
    /// Position of the last finding of the previous page.
    pub after: Option<ExceptionCursor>,
    pub limit: usize,
}

/// A finding of drift on a case.
#[derive(Debug, Clone, PartialEq)]
pub struct DriftException {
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

/// Number of findings for each clause.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ExceptionCounts {
    /// Number of open cases that were checked.
    pub cases: usize,
    /// Number of cases with a finding that is certain or a lower bound.
    pub cases_with_findings: usize,
    /// For each clause and code, the number of findings of each certainty.
    pub counts: BTreeMap<(ClauseId, Code), BTreeMap<Certainty, usize>>,
}

impl ExceptionQuestion {
    /// The first findings, in the order of cases.
    pub fn first(limit: usize, filter: ExceptionFilter, as_of: NaiveDate) -> Self {
        Self { as_of, filter, sort: ExceptionSort::Created, after: None, limit }
    }
}

impl ExceptionFilter {
    pub fn admits(&self, finding: &Finding) -> bool {
        let (from, to) = self.ran_out;
        let ran_out = |fits: &dyn Fn(NaiveDate) -> bool| finding.ran_out_on.is_some_and(fits);
        from.is_none_or(|from| ran_out(&|day| day >= from))
            && to.is_none_or(|to| ran_out(&|day| day <= to))
            && (self.codes.is_empty() || self.codes.contains(&finding.code))
            && (self.clauses.is_empty()
                || finding.clauses.iter().any(|id| self.clauses.contains(id)))
            && (self.certainty.is_empty() || self.certainty.contains(&finding.certainty))
            && (self.severity.is_empty() || self.severity.contains(&finding.severity))
            && (self.responsible.is_empty()
                || finding
                    .responsible_role
                    .as_ref()
                    .is_some_and(|role| self.responsible.contains(role)))
    }
}

/// Counts the findings that [`exceptions`](super::listing::exceptions) lists, without identifying a child.
pub async fn count_exceptions(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    as_of: NaiveDate,
) -> Result<ExceptionCounts, ServiceError> {
    catch_up(&services.context(caller.clone())?, About::Council, Extent::Status).await?;
    let filter = ExceptionFilter::default();
    let mut counts = ExceptionCounts::default();
    for (_, judged) in all_cases(services, council, caller, as_of, &filter).await? {
        counts.cases += 1;
        let known =
            judged.findings.iter().any(|finding| finding.certainty != Certainty::CannotBeKnown);
        counts.cases_with_findings += usize::from(known);
        for finding in &judged.findings {
            for clause in &finding.clauses {
                let of_clause =
                    counts.counts.entry((clause.clone(), finding.code.clone())).or_default();
                *of_clause.entry(finding.certainty).or_default() += 1;
            }
        }
    }
    Ok(counts)
}

/// Returns all open cases within the caller's scope with their findings.
pub(super) async fn all_cases(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    as_of: NaiveDate,
    filter: &ExceptionFilter,
) -> Result<Vec<JudgedCase>, ServiceError> {
    let mut all = Vec::new();
    loop {
        let after = all.last().map(|(case, _): &JudgedCase| (case.id, usize::MAX));
        let filter = filter.clone();
        let read = async move |conn: &mut Conn, caller: &Caller| {
            next_cases(conn, caller, &filter, after, BATCH_SIZE).await
        };
        let judged = judged_cases(services, council, caller, as_of, read).await?;
        let full = i64::try_from(judged.len()).is_ok_and(|count| count >= BATCH_SIZE);
        all.extend(judged);
        if !full {
            return Ok(all);
        }
    }
}

/// Returns the due dates of a case as of a day, with the answer of each clause.
pub async fn checkpoints(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    case_id: CaseId,
    as_of: NaiveDate,
) -> Result<Answer, ServiceError> {
    catch_up(&services.context(caller.clone())?, About::Case(case_id), Extent::Status).await?;
    let work = services.work(caller);
    let child = work.list(async move |conn, caller| {
        child_load(conn, &caller.council, &caller.scope, case_id).await
    });
    let questions = ask(council, vec![child.await?.ok_or(ServiceError::NotFound)?], as_of)?;
    let mut answers = council.evaluate_batch(Capability::Checkpoints, questions).await?;
    answers.pop().ok_or(ServiceError::NotFound)
}

/// Returns the open cases within the caller's scope after a given one, oldest first, with the records from which their
/// facts are derived.
pub async fn caseload(
    services: &Services,
    caller: &Caller,
    after: Option<CaseId>,
    limit: i64,
) -> Result<Vec<Child>, ServiceError> {
    let work = services.work(caller);
    work.list(async move |conn, caller| {
        let filter = CaseFilter { status: vec![CaseStatus::Open], ..CaseFilter::default() };
        let cases =
            cases_after(conn, &caller.council, &caller.scope, &filter, after, limit).await?;
        children_load(conn, &caller.council, cases).await
    })
    .await
}

/// The exception reports on some cases, the latest first.
pub(crate) async fn reports_of(
    services: &Services,
    caller: &Caller,
    cases: Vec<CaseId>,
) -> Result<HashMap<CaseId, Vec<ReportOn>>, ServiceError> {
    if cases.is_empty() {
        return Ok(HashMap::new());
    }
    let work = services.work(caller);
    work.list(async move |conn, caller| reports_on(conn, &caller.council, &cases).await).await
}

/// Returns open cases, oldest first: the case in which the previous page ended, if it has further findings, then those
/// after it.
pub(super) async fn next_cases(
    conn: &mut Conn,
    caller: &Caller,
    wanted: &ExceptionFilter,
    after: Option<(CaseId, usize)>,
    limit: i64,
) -> Result<Vec<Case>, ServiceError> {
    if let Some(id) = wanted.case_id {
        let ended = after.is_some_and(|(_, named)| named == usize::MAX);
        let case =
            if ended { None } else { case_get(conn, &caller.council, &caller.scope, id).await? };
        return Ok(case.into_iter().collect());
    }
    let mut cases = Vec::new();
    if let Some((id, named)) = after
        && named != usize::MAX
    {
        cases.extend(case_get(conn, &caller.council, &caller.scope, id).await?);
    }
    let filter = CaseFilter {
        status: vec![CaseStatus::Open],
        social_worker: wanted.social_worker.clone(),
        team: wanted.team.clone(),
        ..CaseFilter::default()
    };
    let after = after.map(|(id, _)| id);
    cases.extend(cases_after(conn, &caller.council, &caller.scope, &filter, after, limit).await?);
    Ok(cases)
}
