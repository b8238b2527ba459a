//! Drift: overdue children under the council's policy, and the due dates of a case.
//!
//! Nothing is stored: results are computed from the current records and the policy edition of the requested date.

use std::collections::BTreeMap;
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_cases::child::{Child, child_load, children_load};
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::store::{CaseCursor, CaseFilter, CasePage, CaseSort, case_get, case_list};
use permanence_core::evaluation::Severity;
use permanence_core::{Answer, Capability, Certainty, ClauseId, Code, Finding};
use permanence_host::plugins::Council;
use permanence_panel::bookings::settle::settle_status;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::Conn;
use permanence_store::ids::{CaseId, ExceptionReportId};
use serde::{Deserialize, Serialize};

use super::judged::{JudgedCase, ask, judged_cases};

/// Number of cases read at a time.
const ALL: i64 = 2_000;

/// Filter for findings; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct ExceptionFilter {
    /// Findings on this case.
    pub case_id: Option<CaseId>,
    /// Findings on cases of any of these social workers.
    pub social_worker: Vec<String>,
    /// Findings on cases of any of these teams.
    pub team: Vec<String>,
    /// Findings with a report, or without one.
    pub reported: Option<bool>,
    /// First and last date on which the time limit ran out.
    pub ran_out: (Option<NaiveDate>, Option<NaiveDate>),
    /// Any of these codes.
    pub codes: Vec<Code>,
    /// Any of these clauses.
    pub clauses: Vec<ClauseId>,
    /// Any of these certainties.
    pub certainty: Vec<Certainty>,
    /// Any of these severities.
    pub severity: Vec<Severity>,
    /// Any of these responsible roles.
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

/// Order of a list of findings.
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

/// Request for a page of findings.
#[derive(Debug, Clone)]
pub struct ExceptionQuestion {
    /// Date as of which the findings are computed.
    pub as_of: NaiveDate,
    /// Filter.
    pub filter: ExceptionFilter,
    /// Order.
    pub sort: ExceptionSort,
    /// Position of the last finding of the previous page.
    pub after: Option<ExceptionCursor>,
    /// Maximum number of entries.
    pub limit: usize,
}

/// A finding of drift on a case.
#[derive(Debug, Clone, PartialEq)]
pub struct DriftException {
    /// The case.
    pub case: Case,
    /// Edition of the policy that was applied.
    pub edition: Arc<str>,
    /// The finding.
    pub finding: Finding,
    /// The latest report on the finding, if it was made since the time limit ran out.
    pub report_id: Option<ExceptionReportId>,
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

impl ExceptionFilter {
    pub fn admits(&self, finding: &Finding) -> bool {
        let any = |clauses: &[ClauseId]| {
            clauses.is_empty() || finding.clauses.iter().any(|id| clauses.contains(id))
        };
        let (from, to) = self.ran_out;
        let ran_out = |fits: &dyn Fn(NaiveDate) -> bool| finding.ran_out_on.is_some_and(fits);
        from.is_none_or(|from| ran_out(&|day| day >= from))
            && to.is_none_or(|to| ran_out(&|day| day <= to))
            && (self.codes.is_empty() || self.codes.contains(&finding.code))
            && any(&self.clauses)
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
///
/// # Errors
/// Any error of the store or of the council's plugin.
pub async fn count_exceptions(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    as_of: NaiveDate,
) -> Result<ExceptionCounts, ServiceError> {
    settle_status(services, caller, None).await?;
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
            next_cases(conn, caller, &filter, after, ALL).await
        };
        let judged = judged_cases(services, council, caller, as_of, read).await?;
        let full = i64::try_from(judged.len()).is_ok_and(|count| count >= ALL);
        all.extend(judged);
        if !full {
            return Ok(all);
        }
    }
}

/// Returns the due dates of a case as of a day, with the answer of each clause.
///
/// # Errors
/// [`ServiceError::NotFound`], or any error of the store or of the council's plugin.
pub async fn checkpoints(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    case_id: CaseId,
    as_of: NaiveDate,
) -> Result<Answer, ServiceError> {
    settle_status(services, caller, Some(case_id)).await?;
    let asking = caller.clone();
    let child = services
        .store
        .list(async move |conn: &mut Conn| {
            child_load(conn, &asking.council, &asking.scope, case_id).await
        })
        .await?
        .ok_or(ServiceError::NotFound)?;
    let questions = ask(council, vec![child], as_of)?;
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
    let asking = caller.clone();
    services
        .store
        .list(async move |conn: &mut Conn| {
            let filter = CaseFilter { status: vec![CaseStatus::Open], ..CaseFilter::default() };
            let cursor = after.map(CaseCursor::Created);
            let page = CasePage {
                sort: CaseSort::Created,
                descending: false,
                after: cursor.as_ref(),
                limit,
            };
            let cases = case_list(conn, &asking.council, &asking.scope, &filter, page).await?;
            Ok::<_, ServiceError>(children_load(conn, &asking.council, cases).await?)
        })
        .await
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
    let cursor = after.map(|(id, _)| CaseCursor::Created(id));
    let page =
        CasePage { sort: CaseSort::Created, descending: false, after: cursor.as_ref(), limit };
    cases.extend(case_list(conn, &caller.council, &caller.scope, &filter, page).await?);
    Ok(cases)
}
