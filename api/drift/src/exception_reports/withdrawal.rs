//! Withdraws an exception report: it is taken back, sent back to its writer, or replaced by a new report. A withdrawn
//! report does not count any more, and its signatures do not pass to another report.

use permanence_cases::closure::refuse_closed_in_txn;
use permanence_cases::facts::child::Child;
use permanence_core::contract::record::RecordKind;
use permanence_core::tasks::A_WEEK;
use permanence_panel::people::store::person_list_known;
use permanence_panel::sittings::page::date_text;
use permanence_panel::tasks::own::StandaloneTask;
use permanence_panel::tasks::plausibility::refuse_blank;
use permanence_panel::tasks::record::{REPORT_ID, TaskDetails};
use permanence_panel::tasks::requests::{answer_in_txn, ask_in_txn};
use permanence_service::fact_sheet::local_day;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit, current};
use permanence_store::ALL_ROWS;
use permanence_store::ids::ExceptionReportId;
use serde_json::json;

use super::record::{
    ExceptionReport, ExceptionReportStatus, ReportFilter, ReportWithdrawalKind, Withdrawal,
};
use super::service::{find, writer};
use super::store::exception_report_list;
use crate::steps::REPORT;

/// Takes a report back. If it is `sent_back`, its writer gets the task to correct it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it no longer counts, or the panel
/// has heard it.
pub(super) async fn withdraw(
    context: &CouncilContext,
    id: ExceptionReportId,
    admits: Admits,
    reason: String,
    is_sent_back: bool,
) -> Result<ExceptionReport, ServiceError> {
    let (report, child) = find(context, id).await?;
    let mut report = current(Some(report), &admits)?;
    in_force(&report)?;
    refuse_heard(&report, &child)?;
    refuse_blank(&reason, "/reason", "Say what is wrong with the report.")?;
    let mut request = None;
    if is_sent_back {
        request = Some(request_to_correct(context, &report).await?);
    }
    let case = child.case;
    let write = context.work().write(async move |unit| {
        let mut withdrawal = by_caller(unit, ReportWithdrawalKind::TakenBack);
        if let Some((action, details)) = request {
            refuse_closed_in_txn(unit.tx, unit.council, case.id).await?;
            withdrawal.kind = ReportWithdrawalKind::SentBack;
            withdrawal.follow_up_id = Some(ask_in_txn(unit, action, &case, &details).await?);
        }
        report.withdrawal = Some(Withdrawal { reason: Some(reason), ..withdrawal });
        unit.update(report, None).await
    });
    write.await
}

/// The task that asks a report's writer to correct it. The child's social worker has the task too, because the writer
/// may have left or be a system. It omits the reason, because more people read a task than a report.
async fn request_to_correct(
    context: &CouncilContext,
    report: &ExceptionReport,
) -> Result<(StandaloneTask, TaskDetails), ServiceError> {
    let (today, user) =
        (context.services.today(), Vec::from_iter(writer(context, report.id).await?));
    let known =
        context.read(async |conn, council| person_list_known(conn, council, &[], &user).await);
    let written_on = date_text(report.as_of);
    let action = StandaloneTask {
        description: format!("Correct the exception report of {written_on}, which was sent back"),
        responsible_role: None,
        assignee: known.await?.pop().filter(|it| !it.has_left(today)),
        due_on: today.checked_add_days(A_WEEK),
        about_booking: None,
    };
    let operation = Some("createExceptionReport".to_owned());
    let mut details = TaskDetails { operation, ..TaskDetails::default() };
    details.other.insert(REPORT_ID.to_owned(), json!(report.id));
    Ok((action, details))
}

/// Marks the reports whose place a new one takes: the one that it `corrects`, and unfinished ones on the same finding.
pub(super) async fn replace_in_txn(
    unit: &mut Unit<'_>,
    new: &ExceptionReport,
    corrects: Option<ExceptionReportId>,
) -> Result<(), ServiceError> {
    let filter = ReportFilter { case_id: Some(new.case_id), ..ReportFilter::default() };
    let all =
        exception_report_list(unit.tx, unit.council, unit.scope, &filter, None, ALL_ROWS).await?;
    for mut old in all {
        if Some(old.id) == corrects {
            correctable(&old)?;
        } else if !supersedes(new, &old) || unit.caller.access.seal.hides(old.id.untyped()) {
            continue;
        }
        let withdrawal = old.withdrawal.take();
        let withdrawal =
            withdrawal.unwrap_or_else(|| by_caller(unit, ReportWithdrawalKind::Replaced));
        if let Some(id) = withdrawal.follow_up_id {
            answer_in_txn(unit, id, "The report is corrected.").await?;
        }
        old.withdrawal = Some(Withdrawal { replacement_id: Some(new.id), ..withdrawal });
        unit.update(old, None).await?;
    }
    Ok(())
}

/// Whether a new report replaces an unfinished report on the same finding. A report that accepts a delay never
/// replaces one that is on its way to the panel.
fn supersedes(new: &ExceptionReport, old: &ExceptionReport) -> bool {
    let is_unfinished = match &old.withdrawal {
        Some(_) => correctable(old).is_ok(),
        None => {
            old.status == ExceptionReportStatus::AwaitingSignatures && old.accepted_until.is_none()
        }
    };
    is_unfinished
        && (&old.code, &old.clauses) == (&new.code, &new.clauses)
        && old.accepted_until.is_some() == new.accepted_until.is_some()
}

fn by_caller(unit: &Unit<'_>, kind: ReportWithdrawalKind) -> Withdrawal {
    let (on, by) = (local_day(unit.now), unit.caller.actor.id.clone());
    Withdrawal { kind, on, by, reason: None, follow_up_id: None, replacement_id: None }
}

pub(super) fn in_force(report: &ExceptionReport) -> Result<(), ServiceError> {
    let Some(withdrawal) = &report.withdrawal else { return Ok(()) };
    let reason = match withdrawal.kind {
        ReportWithdrawalKind::TakenBack => "The report was taken back. Write a new one.",
        ReportWithdrawalKind::SentBack if withdrawal.replacement_id.is_none() => {
            "The report was sent back to be corrected."
        }
        _ => "A later report has replaced this one. Open that instead.",
    };
    Err(ServiceError::Conflict(reason.into()))
}

pub(super) fn correctable(report: &ExceptionReport) -> Result<(), ServiceError> {
    let awaits_correction = report
        .withdrawal
        .as_ref()
        .is_some_and(|it| it.kind == ReportWithdrawalKind::SentBack && it.replacement_id.is_none());
    if awaits_correction { Ok(()) } else { in_force(report) }
}

/// Refuses to withdraw a report that the panel has heard, because it is a paper of that sitting.
pub(super) fn refuse_heard(report: &ExceptionReport, child: &Child) -> Result<(), ServiceError> {
    let is_paper = report.status != ExceptionReportStatus::AwaitingSignatures
        && report.accepted_until.is_none()
        && report.withdrawal.is_none();
    let mut decisions = child.records_of(RecordKind::Decision);
    let is_heard = decisions.any(|decision| {
        decision.record.text("requestType") == Some(REPORT)
            && decision.record.date >= report.as_of
            && decision.at >= report.created_at
    });
    if is_paper && is_heard {
        let reason = "The panel has heard this report, so it stays as it is. Write a new one.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(())
}
