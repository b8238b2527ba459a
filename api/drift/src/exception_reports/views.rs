//! Exception reports as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::views::ChildName;
use permanence_core::{Code, Effect, Finding};
use permanence_http::{ETag, NotOffered, Operations, UnofferedOperation};
use permanence_panel::people::names::Names;
use permanence_panel::posts::record::check_posts;
use permanence_panel::posts::record::post_warning;
use permanence_panel::posts::service::Posts;
use permanence_panel::posts::views::OnBehalfView;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::Value;
use uuid::Uuid;

use super::record::{
    ExceptionReport, ExceptionReportStatus, ReportWithdrawalKind, SignOff, Signature, Withdrawal,
};
use super::sign_off::{may_sign, signable, signing_posts};
use super::withdrawal::in_force;

/// An exception report on an overdue child.
#[dto(from(report: &ExceptionReport, names: &Names))]
pub struct ExceptionReportView {
    /// Unique id.
    pub id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// Code of the finding.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_plan_missing")]
    pub code: String,
    /// Clauses of the finding.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-EXCEPTION-01"]))]
    pub clauses: Vec<String>,
    /// Copy of the finding from the day of the report.
    pub finding: Finding,
    /// Date of the finding.
    pub as_of: NaiveDate,
    /// Reasons for the delay.
    #[rule(len(1, 20000))]
    #[schema(example = "Two assessments came late.")]
    pub reasons: String,
    /// Plan to resolve the delay.
    #[rule(len(1, 20000))]
    #[schema(example = "Both are due by the end of March; the plan goes to the panel in April.")]
    pub plan: String,
    /// The review date on which an accepted delay returns to the list of overdue children; null if it was not accepted.
    pub accepted_until: Option<NaiveDate>,
    /// How far its signatures have come. A report with a `withdrawal` keeps its last status.
    pub status: ExceptionReportStatus,
    /// Signatures, in the order in which they were added.
    #[rule(items(0, 100))]
    pub signatures: Vec<SignatureView>,
    /// The policy's answer on the signatures.
    pub sign_off: SignOffView,
    /// Warnings on signatures from before version 2.0, which refuses such ones: `post_not_held` and `signature_not_counted`.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    #[value(warnings(report))]
    pub findings: Vec<Finding>,
    /// Edition of the policy that produced the finding.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    #[value(report.judged_by.edition.clone())]
    pub edition: String,
    /// Id of the council's rulebook or plugin.
    #[rule(len(1, 200))]
    #[schema(example = "permanence-council-anytown")]
    #[value(report.judged_by.plugin_id.clone())]
    pub plugin: String,
    /// SHA-256 of the rulebook or plugin.
    #[rule(len(64, 64))]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    #[value(report.judged_by.plugin_digest.clone())]
    pub plugin_sha256: String,
    /// The child.
    #[value(names.case(report.case_id).map(ChildName::from))]
    pub child: Option<ChildName>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["signOffExceptionReport"]))]
    #[value(operations(report).of_case(report.case_id).on(names.case(report.case_id)))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the report.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(report.version).into())]
    pub etag: String,
    /// Operations that the caller cannot call now, each with the reason. Only when this one record is read or changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 50))]
    #[schema(value_type = Option<Vec<UnofferedOperation>>)]
    #[value(None)]
    pub not_offered: Option<NotOffered>,
    /// The posts that still have to sign, and that the caller holds or may record a signature for.
    #[rule(items(0, 50))]
    #[schema(example = json!(["team_manager"]))]
    #[value(awaited(report).map(String::from).collect())]
    pub sign_as: Vec<String>,
    /// Name of the user who wrote it. Only in `getExceptionReport`, and only if a person has their id.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    #[value(None)]
    pub written_by_name: Option<String>,
    /// Set if the report no longer counts, and neither do its signatures and its acceptance of a delay.
    #[schema(example = json!(null))]
    #[value(report.withdrawal.as_ref().map(ReportWithdrawalView::from))]
    pub withdrawal: Option<ReportWithdrawalView>,
}

/// Why an exception report no longer counts.
#[dto(from(withdrawal: &Withdrawal))]
pub struct ReportWithdrawalView {
    /// What happened to it.
    #[value(withdrawal.kind)]
    pub kind: ReportWithdrawalKind,
    /// The day.
    #[value(withdrawal.on)]
    pub withdrawn_on: NaiveDate,
    /// User who did it, by the `sub` claim of their token.
    #[rule(len(1, 200))]
    #[schema(example = "tm-1")]
    #[value(withdrawal.by.clone())]
    pub withdrawn_by: String,
    /// Why it was taken back or sent back.
    #[rule(len(1, 2000))]
    #[schema(example = "The plan needs a date.")]
    pub reason: Option<String>,
    /// Id of the writer's task, if it was sent back.
    pub follow_up_id: Option<Uuid>,
    /// Id of the report that took its place.
    pub replacement_id: Option<Uuid>,
}

/// A signature on a report.
#[dto(from(signature: &Signature))]
pub struct SignatureView {
    /// Role that signed.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub role: String,
    /// Name of the person.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: Option<String>,
    /// Time of the signature.
    pub signed_at: DateTime<Utc>,
    /// User who recorded the signature, by the `sub` claim of their token.
    #[rule(len(1, 200))]
    #[schema(example = "sw-1")]
    pub recorded_by: String,
    /// The post, if that user does not hold it.
    #[rule(items(0, 1))]
    #[schema(example = json!([]))]
    #[value(OnBehalfView::all(&signature.on_behalf))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Whether it counts. One person's signatures never count for two posts.
    #[value(!signature.set_aside)]
    pub counts: bool,
}

/// The policy's answer on the signatures of a report.
#[dto(from(sign_off: &SignOff))]
pub struct SignOffView {
    /// Roles that still have to sign.
    #[rule(items(0, 50))]
    #[schema(example = json!(["team_manager"]))]
    pub missing: Vec<String>,
    /// All results of the signature rules.
    #[schema(value_type = Object, example = json!({"readyForPanel": false}))]
    pub results: Value,
    /// Clauses of the signature rules; empty if the policy has none.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-EXCEPTION-09"]))]
    pub clauses: Vec<String>,
}

/// The warnings on the signatures of a report, with the clauses that ask for them.
fn warnings(report: &ExceptionReport) -> Vec<Finding> {
    let warning = |signature: &Signature| {
        let mut finding = if signature.set_aside {
            let message = "This signature does not count: one person cannot sign for two posts.";
            Finding::new(Code::new("signature_not_counted").ok()?, Effect::Flag, message)
        } else {
            post_warning(signature.on_behalf.as_ref()?)?
        };
        finding.responsible_role = Some(signature.role.clone());
        finding.clauses.clone_from(&report.sign_off.clauses);
        Some(finding)
    };
    // A signature that was set aside needs no warning once its post has signed.
    let stands = |one: &&Signature| !one.set_aside || report.sign_off.missing.contains(&one.role);
    report.signatures.iter().filter(stands).filter_map(warning).collect()
}

/// An entry of the policy's answer can name alternatives, joined by `|`.
fn awaited(report: &ExceptionReport) -> impl Iterator<Item = &str> {
    let missing = report.sign_off.missing.iter().filter(|_| report.withdrawal.is_none());
    missing.flat_map(|entry| entry.as_str().split('|'))
}

fn operations(report: &ExceptionReport) -> Operations {
    Operations::checked([
        ("signOffExceptionReport", Right::ExceptionsWrite, signable(report)),
        ("withdrawExceptionReport", Right::ExceptionsWrite, in_force(report)),
    ])
}

impl ExceptionReportView {
    /// Each report, with the offer to sign it if a post of the caller can.
    pub async fn list(
        context: &CouncilContext,
        reports: &[ExceptionReport],
        names: &Names,
    ) -> Result<Vec<Self>, ServiceError> {
        let posts = signing_posts(context, reports).await?;
        Ok(reports.iter().map(|it| Self::checked(context, it, names, posts.as_ref())).collect())
    }

    /// `posts` are the caller's, if a signature can be refused for a post.
    pub(super) fn checked(
        context: &CouncilContext,
        report: &ExceptionReport,
        names: &Names,
        posts: Option<&Posts<'_>>,
    ) -> Self {
        let mut view = Self::new(report, names);
        view.operations.require(
            posts.map(|it| ("signOffExceptionReport", may_sign(context, report, names, it))),
        );
        if let Some(posts) = posts {
            let case = names.case(report.case_id);
            view.sign_as.retain(|post| {
                let note = Code::new(post).ok().and_then(|post| posts.on_behalf(&post, case));
                check_posts(note.as_slice(), "/role").is_ok()
            });
        }
        view
    }
}
