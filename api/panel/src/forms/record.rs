//! A submitted form.

use chrono::{DateTime, Utc};
use permanence_core::Code;
use permanence_service::judged_by::JudgedBy;
use permanence_store::ids::{BookingId, CaseId, FormSubmissionId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// A submitted form. The audit trail stores it in this JSON format.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FormSubmission {
    pub id: FormSubmissionId,
    pub form: Code,
    /// The related case; `None` for a form about the council.
    pub case_id: Option<CaseId>,
    pub booking_id: Option<BookingId>,
    /// Content, with the field names of the form's schema.
    pub content: Map<String, Value>,
    /// The caller who submitted it.
    pub submitted_by: String,
    /// The edition and plugin that assessed it.
    #[serde(flatten)]
    pub judged_by: JudgedBy,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// Whose forms to list: those of one case, or those about the council.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FormsAbout {
    Case(CaseId),
    /// Forms about the council; if a caller is given, only those that this caller submitted.
    Council(Option<String>),
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FormFilter {
    /// Only forms with these codes; all if empty.
    pub forms: Vec<Code>,
    pub booking_id: Option<BookingId>,
}
