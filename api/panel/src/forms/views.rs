//! API views of submitted forms and their policy checks.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::Finding;
use permanence_http::{ETag, Operations};
use permanence_service::rights::Right;
use serde_json::Value;
use uuid::Uuid;

use super::check::FormCheck;
use super::record::FormSubmission;
use super::service::CheckedForm;

/// A submitted form.
#[dto(from(form: &FormSubmission))]
pub struct FormSubmissionView {
    /// Id.
    pub id: Uuid,
    /// Code of the form.
    #[rule(len(1, 80))]
    #[schema(example = "agency_report")]
    pub form: String,
    /// The related case; null for a form about the council.
    pub case_id: Option<Uuid>,
    /// The related booking.
    pub booking_id: Option<Uuid>,
    /// Content, with the field names of the form's schema.
    #[schema(value_type = Object, example = json!({"childName": "Wren Finch"}))]
    pub content: Value,
    /// The caller who submitted it.
    #[rule(len(1, 200))]
    #[schema(example = "sw-1")]
    pub submitted_by: String,
    /// The edition of the policy that assessed the form.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    #[value(form.judged_by.edition.clone())]
    pub edition: String,
    /// The rulebook or plugin that provides the policy.
    #[rule(len(1, 200))]
    #[schema(example = "permanence-council-anytown")]
    #[value(form.judged_by.plugin_id.clone())]
    pub plugin: String,
    /// SHA-256 of the rulebook or plugin file.
    #[rule(len(64, 64))]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    #[value(form.judged_by.plugin_digest.clone())]
    pub plugin_sha256: String,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updateFormSubmission"]))]
    #[value(Operations::of([("updateFormSubmission", Right::FormsWrite, true)]).of_case(form.case_id))]
    pub operations: Operations,
    /// Time of submission.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the form.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(form.version).into())]
    pub etag: String,
}

/// A submitted form with the result of its policy check.
#[dto(from(checked: &CheckedForm))]
pub struct FormSubmissionDetail {
    /// Id of the submitted form.
    #[value(checked.submission.id.into())]
    pub id: Uuid,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(checked.submission.version).into())]
    pub etag: String,
    /// The form.
    pub submission: FormSubmissionView,
    /// Result of the policy check.
    pub check: FormCheckView,
    /// In the response to a change: what is doubtful about the day of the form's meeting, such as a day without a review.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    #[value(checked.warnings.clone())]
    pub warnings: Vec<RecordWarning>,
}

/// Result of checking a form against the policy.
#[dto(from(check: &FormCheck))]
pub struct FormCheckView {
    /// Date of the evaluation: the day of the last change.
    pub as_of: NaiveDate,
    /// The edition that was evaluated.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: String,
    /// Results of the form's clauses and of the rules that read its fields.
    #[schema(value_type = Object, example = json!({"complete": false}))]
    pub results: Value,
    /// The clauses behind each result.
    #[schema(value_type = Object, example = json!({"complete": ["ANY-FORM-01"]}))]
    #[value(serde_json::to_value(&check.because).unwrap_or_default())]
    pub because: Value,
    /// What is missing or wrong, with the clauses that require it; empty if the form meets the policy.
    #[rule(items(0, 1000))]
    pub findings: Vec<Finding>,
}
