//! Exception reports on overdue children. Permissions: `exceptions.read` to read them, `exceptions.write` to create,
//! sign and withdraw them, within the caller's scope.

use std::sync::Arc;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_core::ClauseId;
use permanence_http::app::State;
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::{admits, once};
use permanence_http::problem::{FieldError, Problem};
use permanence_http::values::code;
use permanence_http::{
    Created, Idempotency, IfMatch, Json, Listing, Page, Path, Query, Reply, Routes, Tagged,
};
use permanence_panel::people::names::Names;
use permanence_panel::posts::service::{Appointments, Posts};
use permanence_service::CouncilContext;
use uuid::Uuid;

use super::record::{ExceptionReport, ExceptionReportStatus, ReportFilter};
use super::service::NewReport;
use super::sign_off::NewSignature;
use super::views::ExceptionReportView;
use super::{service, sign_off, withdrawal};

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_exception_reports)
        .add(create_exception_report)
        .add(get_exception_report)
        .add(sign_off_exception_report)
        .add(withdraw_exception_report);
}

/// Path of an exception report.
#[dto(path)]
pub struct ExceptionReportPath {
    /// Id of the report.
    pub report_id: Uuid,
}

/// Filters of a list of exception reports.
#[dto(query, paged)]
pub struct ListExceptionReports {
    /// Only reports on this case.
    pub case_id: Option<Uuid>,
    /// Only reports with this status that are not withdrawn. Repeat the parameter for several.
    #[rule(items(0, 3))]
    pub status: Vec<ExceptionReportStatus>,
}

/// A new exception report.
#[dto(input)]
pub struct ExceptionReportCreate {
    /// Code of the finding, as `listExceptions` returns it for the case today.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanence_plan_missing")]
    pub code: String,
    /// A clause of the finding. Send it if the case has several findings with this code.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    pub clause: Option<String>,
    /// Reasons for the delay.
    #[rule(len(1, 20000))]
    #[schema(example = "Two assessments came late.")]
    pub reasons: String,
    /// Plan to resolve the delay, with a target date.
    #[rule(len(1, 20000))]
    #[schema(example = "Both are due by the end of March; the plan goes to the panel in April.")]
    pub plan: String,
    /// Accepts the delay until this review date, at most a year ahead: `listOverdueChildren` has it under `accepted`
    /// until that day. Requires the permission `exceptions.accept`. A later report on the finding replaces the date.
    #[schema(example = json!(null))]
    pub accepted_until: Option<NaiveDate>,
    /// Id of a report of the same case that this one corrects. That report then no longer counts, and its signatures do not pass
    /// to this one.
    #[schema(example = json!(null))]
    pub corrects: Option<Uuid>,
}

/// Why an exception report is withdrawn.
#[dto(input)]
pub struct ExceptionReportWithdraw {
    /// What is wrong with the report.
    #[rule(len(1, 1900))]
    #[schema(example = "It was meant for another child.")]
    pub reason: String,
    /// Whether its writer gets the task to correct it. Requires the permission `exceptions.accept`. Default: false.
    #[schema(example = false)]
    pub send_back: Option<bool>,
}

/// A new signature.
#[dto(input)]
pub struct ExceptionReportSign {
    /// Role that signs, a code of the list `roles`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "social_worker")]
    pub role: String,
    /// Name of the person. It is required if you record the signature for them. Default: your own.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: Option<String>,
    /// Time of the signature, not in the future. Default: now.
    #[schema(example = json!(null))]
    pub signed_at: Option<DateTime<Utc>>,
}

/// List exception reports
///
/// Returns the reports on overdue children within the caller's scope, oldest first.
#[op(get "/v1/councils/{council}/exception-reports", tag = "Drift")]
async fn list_exception_reports(
    who: Authz<scope::ExceptionsRead>,
    query: Query<ListExceptionReports>,
    listing: Listing,
) -> Reply<Page<ExceptionReportView>> {
    let after = listing.after(&query.0)?;
    let filter =
        ReportFilter { case_id: query.case_id.map(Into::into), status: query.status.clone() };
    let context = who.context()?;
    let (found, next) = service::list(&context, filter, after, query.limit).await?;
    let names = Names::load(&context, found.iter().map(|one| one.case_id), [], []).await?;
    listing
        .complete(who.sees_all())
        .page(ExceptionReportView::list(&context, &found, &names).await?, next)
}

/// Create an exception report
///
/// Creates a report about a current finding on the case, to explain the delay. The report stores a copy of the finding with its
/// clauses and policy edition. The response lists the roles that have to sign under the council's policy.
///
/// To correct a report, send its id as `corrects`. A report also replaces one on the same finding that still awaits signatures.
///
/// To accept a delay, send `acceptedUntil`. That needs no signature and no booking. A later report on the same finding without
/// `acceptedUntil` ends the accepted delay. Accepting a finding on one slow step, such as a long wait for a match, also accepts
/// the finding on the child's whole wait for a permanent home, and the reverse. Only an acceptance of a finding of the law
/// covers a finding of the law: if you accept a plan that is late under the policy, the child is on the weekly list while the
/// plan is late under the law too.
#[op(post "/v1/councils/{council}/cases/{caseId}/exception-reports", tag = "Drift", also(409, 503))]
async fn create_exception_report(
    who: Authz<scope::ExceptionsWrite>,
    path: Path<CasePath>,
    key: Idempotency,
    body: Json<ExceptionReportCreate>,
    state: State,
) -> Reply<Created<ExceptionReportView>> {
    let context = match body.accepted_until {
        Some(_) => who.also::<scope::ExceptionsAccept>(&state).await?.context()?,
        None => who.context()?,
    };
    let council = context.caller.council.clone();
    let names = Arc::new(Names::load(&context, [path.case_id.into()], [], []).await?);
    let mut signer = None;
    if Posts::are_required(&context) {
        signer = Some(Appointments::load(&context).await?);
    }
    let (shared, today) = (context.clone(), context.services.today());
    let answer = move |report: &ExceptionReport| {
        let location = format!("/v1/councils/{council}/exception-reports/{}", report.id);
        let posts = signer.as_ref().map(|it| Posts::new(&shared, it, today)).transpose()?;
        let mut view = ExceptionReportView::checked(&shared, report, &names, posts.as_ref());
        view.not_offered = Some(view.operations.not_offered());
        Ok(Created::new(view, location, report.version))
    };
    let new = NewReport {
        case_id: path.case_id.into(),
        code: code("/code", &body.code)?,
        clause: body.clause.as_deref().map(clause).transpose()?,
        reasons: body.reasons.clone(),
        accepted_until: body.accepted_until,
        corrects: body.corrects.map(Into::into),
        plan: body.0.plan,
    };
    let (once, created) = once(&key, &context.caller, answer);
    created(service::create(&context, new, once).await?)
}

/// Get an exception report
///
/// Returns the report with its finding, its signatures, and the roles that still have to sign.
#[op(get "/v1/councils/{council}/exception-reports/{reportId}", tag = "Drift")]
async fn get_exception_report(
    who: Authz<scope::ExceptionsRead>,
    path: Path<ExceptionReportPath>,
) -> Reply<Tagged<ExceptionReportView>> {
    let context = who.context()?;
    let (report, child) = service::find(&context, path.report_id.into()).await?;
    let mut answer = tagged(&context, &report).await?;
    let operations = &mut answer.body.operations;
    operations.require([("withdrawExceptionReport", withdrawal::refuse_heard(&report, &child))]);
    answer.body.not_offered = Some(operations.not_offered());
    answer.body.written_by_name = service::author(&context, report.id).await?;
    Ok(answer)
}

/// Sign an exception report
///
/// Adds the signature of a role. The council's policy determines who has to sign, how many signatures are required and
/// in which order. `signOff.missing` lists the roles that still have to sign; the report is signed off once that list
/// is empty.
///
/// Sign for a post that you hold. A `panel_administrator` or an `integration_client` can record the signature of another person,
/// with their `name`. Other callers get 422 with `post_not_held`. One person's
/// signatures never count for two posts, and the child's social worker can sign only as the social worker, so they cannot sign
/// off their own report.
///
/// If no rule of the policy says who must sign, the report stores signatures but is never signed off: its status stays
/// `no_signature_rule`.
#[op(post "/v1/councils/{council}/exception-reports/{reportId}/signatures", tag = "Drift", also(409, 503))]
async fn sign_off_exception_report(
    who: Authz<scope::ExceptionsWrite>,
    path: Path<ExceptionReportPath>,
    version: IfMatch,
    body: Json<ExceptionReportSign>,
) -> Reply<Tagged<ExceptionReportView>> {
    let new = NewSignature {
        role: code("/role", &body.role)?,
        signed_at: body.signed_at,
        name: body.0.name,
    };
    let (context, id) = (who.context()?, path.report_id.into());
    let report = sign_off::sign(&context, id, admits(version), new).await?;
    tagged(&context, &report).await
}

/// Take back or send back an exception report
///
/// The report stays readable, but no longer counts: it cannot be signed, it is not a paper for the panel, and a delay that it
/// accepted is back on the weekly list at once. An earlier acceptance does not come back. A report that the panel has heard
/// returns 409.
///
/// With `sendBack`, its writer gets a task to correct it, due in a week, and `details.askedBy` is the caller. The correction
/// completes that task: see `corrects` of `createExceptionReport`.
#[op(post "/v1/councils/{council}/exception-reports/{reportId}/withdrawal", tag = "Drift", also(409))]
async fn withdraw_exception_report(
    who: Authz<scope::ExceptionsWrite>,
    path: Path<ExceptionReportPath>,
    version: IfMatch,
    body: Json<ExceptionReportWithdraw>,
    state: State,
) -> Reply<Tagged<ExceptionReportView>> {
    let ExceptionReportWithdraw { reason, send_back } = body.0;
    let send_back = send_back.unwrap_or_default();
    let context = match send_back {
        true => who.also::<scope::ExceptionsAccept>(&state).await?.context()?,
        false => who.context()?,
    };
    let id = path.report_id.into();
    let report = withdrawal::withdraw(&context, id, admits(version), reason, send_back).await?;
    tagged(&context, &report).await
}

fn clause(text: &str) -> Reply<ClauseId> {
    ClauseId::new(text).map_err(|fault| {
        let fault = FieldError::body("/clause", "invalid_value", fault.expected);
        Problem::invalid(vec![fault])
    })
}

async fn tagged(
    context: &CouncilContext,
    report: &ExceptionReport,
) -> Reply<Tagged<ExceptionReportView>> {
    let names = Names::load(context, [report.case_id], [], []).await?;
    let mut views =
        ExceptionReportView::list(context, std::slice::from_ref(report), &names).await?;
    let mut view = views.pop().ok_or_else(Problem::not_found)?;
    view.not_offered = Some(view.operations.not_offered());
    Ok(Tagged::new(view, report.version))
}
