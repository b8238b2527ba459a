//! Creating and reading exception reports on overdue children.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::closure::{refuse_closed, refuse_closed_in_txn};
use permanence_cases::facts::child::{Child, child_of, with_child};
use permanence_core::weekly::Window;
use permanence_core::{ClauseId, Code, CouncilCode, Finding};
use permanence_panel::people::names::Names;
use permanence_panel::tasks::plausibility::refuse_blank;
use permanence_service::audit::kinds::EXCEPTION_REPORT;
use permanence_service::{Caller, CouncilContext, Creation, Idempotent, ServiceError, audited};
use permanence_store::Conn;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::{CaseId, ExceptionReportId};
use serde_json::json;

use super::record::{ExceptionReport, ExceptionReportStatus, ReportFilter, SignOff};
use super::sign_off::judge;
use super::store::{exception_report_get, exception_report_list};
use super::withdrawal::{refuse_heard, replace_in_txn};
use crate::findings::listing::exceptions;
use crate::findings::service::{FindingFilter, FindingQuestion};
use crate::weekly::caseload::entry::can_be_reported;
use crate::weekly::notes::latest_review_date;
use crate::weekly::outlook::{CouncilRecords, EvaluatedCases, evaluate};
use crate::weekly::store::{ACCEPTED_WITH, is_of_law};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewReport {
    pub case_id: CaseId,
    pub code: Code,
    /// A clause of the finding, if the case has several findings with this code.
    pub clause: Option<ClauseId>,
    pub reasons: String,
    pub plan: String,
    /// The review date, if the delay is accepted.
    pub accepted_until: Option<NaiveDate>,
    /// The report of the same case that it corrects.
    pub corrects: Option<ExceptionReportId>,
}

/// Creates a report about a current finding.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist or is outside the caller's scope; [`ServiceError::Invalid`] if
/// the case has no such finding, or the records are not sufficient to confirm it.
pub async fn create(
    context: &CouncilContext,
    new: NewReport,
    once: Idempotent<ExceptionReport>,
) -> Result<Creation<ExceptionReport>, ServiceError> {
    let (work, corrects) = (context.work(), new.corrects);
    let planned = plan(context, new, work.now).await;
    work.create(once, async move |unit| {
        let report = planned?;
        refuse_closed_in_txn(unit.tx, unit.council, report.case_id).await?;
        replace_in_txn(unit, &report, corrects).await?;
        unit.create(&report, None).await?;
        Ok(report)
    })
    .await
}

async fn plan(
    context: &CouncilContext,
    new: NewReport,
    now: DateTime<Utc>,
) -> Result<ExceptionReport, ServiceError> {
    let today = context.services.today();
    let child = child_of(context, new.case_id).await?;
    refuse_closed(&child.case)?;
    let latest = latest_review_date(today);
    if new.accepted_until.is_some_and(|until| until <= today || until > latest) {
        let message = "The review date must be after today, and at most a year ahead.";
        return Err(ServiceError::invalid("/acceptedUntil", "out_of_range", message));
    }
    refuse_blank(&new.reasons, "/reasons", "Say why there is a delay.")?;
    refuse_blank(&new.plan, "/plan", "Say what will be done.")?;
    let mut old = None;
    if let Some(id) = new.corrects {
        old = Some(Box::pin(corrected(context, id, &child)).await?);
    }
    // A report can itself end its finding, and must still be correctable.
    let old = old.filter(|it| it.code == new.code && new.accepted_until.is_none());
    let (finding, as_of, judged_by) = match (current_finding(context, &new, &child).await, old) {
        (Err(ServiceError::Invalid(_)), Some(old)) => (old.finding, old.as_of, old.judged_by),
        (found, _) => (found?, today, context.judged_by(context.policy(today)?)),
    };
    let mut report = ExceptionReport {
        id: ExceptionReportId::generate(),
        case_id: new.case_id,
        code: finding.code.clone(),
        clauses: finding.clauses.clone(),
        finding,
        as_of,
        reasons: new.reasons,
        plan: new.plan,
        accepted_until: new.accepted_until,
        status: ExceptionReportStatus::NoSignatureRule,
        signatures: Vec::new(),
        sign_off: SignOff::default(),
        judged_by,
        version: 1,
        created_at: now,
        updated_at: now,
        withdrawal: None,
    };
    if report.accepted_until.is_none() {
        judge(context, &child, &mut report).await?;
    }
    Ok(report)
}

async fn corrected(
    context: &CouncilContext,
    id: ExceptionReportId,
    child: &Child,
) -> Result<ExceptionReport, ServiceError> {
    match get(context, id).await {
        Ok(report) if report.case_id == child.case.id => {
            refuse_heard(&report, child).map(|()| report)
        }
        Ok(_) | Err(ServiceError::NotFound) => {
            Err(ServiceError::invalid("/corrects", "not_found", "The child has no such report."))
        }
        Err(other) => Err(other),
    }
}

async fn current_finding(
    context: &CouncilContext,
    new: &NewReport,
    child: &Child,
) -> Result<Finding, ServiceError> {
    let today = context.services.today();
    let filter = FindingFilter {
        case_id: Some(new.case_id),
        codes: vec![new.code.clone()],
        clauses: new.clause.clone().into_iter().collect(),
        ..FindingFilter::default()
    };
    let question = FindingQuestion::first(100, filter, today);
    let (found, _) =
        exceptions(&context.services, &context.council, &context.caller, question).await?;
    let (panels, window) =
        (CouncilRecords::load(context, &[], today).await?, Window { as_of: today, weeks: 0 });
    let seen = evaluate(
        context,
        &panels,
        std::slice::from_ref(child),
        window,
        today,
        EvaluatedCases::All,
    )?;
    let progress = seen.first().and_then(|it| it.progress.as_ref());
    let accepted_with = new.accepted_until.and(progress).map(|it| json!(it.present.circumstances));
    let warnings = seen.into_iter().flat_map(|it| it.warnings).filter(|it| {
        it.code == new.code && new.clause.as_ref().is_none_or(|id| it.clauses.contains(id))
    });
    let mut found = found.into_iter().map(|one| one.finding).chain(warnings).peekable();
    let message = match found.peek() {
        None => "The case has no finding with this code today.",
        Some(_) => {
            "The finding cannot be confirmed yet. Record the facts that it lists as missing."
        }
    };
    // A council's rule may use a code of the law. The row of the weekly list is then that of the law.
    let mut finding = found
        .filter(can_be_reported)
        .min_by_key(|it| !is_of_law(&it.clauses))
        .ok_or_else(|| ServiceError::invalid("/code", "no_such_finding", message))?;
    finding.evidence.extend(accepted_with.map(|it| (ACCEPTED_WITH.to_owned(), it)));
    Ok(finding)
}

pub async fn get(
    context: &CouncilContext,
    id: ExceptionReportId,
) -> Result<ExceptionReport, ServiceError> {
    let (report, _) = find(context, id).await?;
    Ok(report)
}

/// The name of the user who wrote a report, for display.
pub(super) async fn author(
    context: &CouncilContext,
    id: ExceptionReportId,
) -> Result<Option<String>, ServiceError> {
    let Some(user) = writer(context, id).await? else { return Ok(None) };
    Ok(Names::load(context, [], [], [user.clone()]).await?.by_reference(&user).map(str::to_owned))
}

/// The id of the user who wrote a report, from the audit log.
pub(super) async fn writer(
    context: &CouncilContext,
    id: ExceptionReportId,
) -> Result<Option<String>, ServiceError> {
    let subject = Some((EXCEPTION_REPORT.name.to_owned(), id.untyped()));
    let filter = AuditFilter { subject, changes_only: true, ..AuditFilter::default() };
    let read = context.work().list(async move |conn, caller| {
        audit_list(conn, &caller.council, &filter, None, false, 1).await
    });
    Ok(read.await?.pop().map(|it| it.actor.id))
}

pub async fn list(
    context: &CouncilContext,
    filter: ReportFilter,
    after: Option<ExceptionReportId>,
    limit: u16,
) -> Result<(Vec<ExceptionReport>, Option<ExceptionReportId>), ServiceError> {
    let rows = async move |conn: &mut Conn, caller: &Caller, rows: i64| {
        exception_report_list(conn, &caller.council, &caller.scope, &filter, after, rows).await
    };
    context.work().page(limit, |report: &ExceptionReport| report.id, rows).await
}

/// Loads a report within the caller's scope, with the child.
pub(crate) async fn find(
    context: &CouncilContext,
    id: ExceptionReportId,
) -> Result<(ExceptionReport, Child), ServiceError> {
    let get = async |conn: &mut Conn, council: &CouncilCode| {
        exception_report_get(conn, council, id).await
    };
    with_child(context, get, |report| report.case_id).await
}

audited!(ExceptionReport as EXCEPTION_REPORT, case_id);
