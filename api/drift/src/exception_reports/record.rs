//! The record of an exception report, with its signatures.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::life_cycle::{ExceptionReportMove, ExceptionReportState, LifeCycle as _};
use permanence_core::{ClauseId, Code, Finding};
use permanence_panel::posts::record::OnBehalf;
use permanence_service::judged_by::JudgedBy;
use permanence_store::ids::{CaseId, ExceptionReportId, TaskId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// Status of an exception report.
#[dto(code)]
pub enum ExceptionReportStatus {
    /// Signatures required by the policy are missing.
    AwaitingSignatures,
    /// All signatures required by the policy are present.
    SignedOff,
    /// No signature is needed: the policy has no rule on them, or the report accepts a delay.
    NoSignatureRule,
}

impl ExceptionReportStatus {
    /// The status after a move; `None` if the move is not possible.
    #[must_use]
    pub fn after(self, wanted: ExceptionReportMove) -> Option<Self> {
        let state = match self {
            Self::AwaitingSignatures => ExceptionReportState::AwaitingSignatures,
            Self::SignedOff => ExceptionReportState::SignedOff,
            Self::NoSignatureRule => ExceptionReportState::NoSignatureRule,
        };
        state.after(wanted).map(|state| match state {
            ExceptionReportState::AwaitingSignatures => Self::AwaitingSignatures,
            ExceptionReportState::SignedOff => Self::SignedOff,
            ExceptionReportState::NoSignatureRule => Self::NoSignatureRule,
        })
    }
}

/// A report on an overdue child. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ExceptionReport {
    pub id: ExceptionReportId,
    pub case_id: CaseId,
    pub code: Code,
    pub clauses: Vec<ClauseId>,
    pub finding: Finding,
    pub as_of: NaiveDate,
    pub reasons: String,
    pub plan: String,
    /// The review date, if the delay is accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accepted_until: Option<NaiveDate>,
    pub status: ExceptionReportStatus,
    /// Signatures, in the order in which they were added.
    pub signatures: Vec<Signature>,
    /// The policy's answer on the signatures.
    pub sign_off: SignOff,
    /// Edition and plugin that produced the finding.
    #[serde(flatten)]
    pub judged_by: JudgedBy,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withdrawal: Option<Withdrawal>,
}

/// How an exception report ceased to count.
#[dto(code)]
pub enum ReportWithdrawalKind {
    /// It was a mistake.
    TakenBack,
    /// A manager has asked its writer to correct it.
    SentBack,
    /// A later report corrects it, or was written before this one was signed off.
    Replaced,
}

/// Why a report no longer counts. It keeps its text and its signatures.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Withdrawal {
    pub kind: ReportWithdrawalKind,
    pub on: NaiveDate,
    pub by: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The writer's task, if it was sent back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub follow_up_id: Option<TaskId>,
    /// The report that took its place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replacement_id: Option<ExceptionReportId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Signature {
    pub role: Code,
    pub name: Option<String>,
    pub signed_at: DateTime<Utc>,
    /// User who recorded the signature.
    pub recorded_by: String,
    /// Only if the user who recorded it does not hold the post.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_behalf: Option<OnBehalf>,
    /// Whether it does not count, because the same person signs for another post.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub set_aside: bool,
}

/// The policy's answer on the signatures.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SignOff {
    /// Roles that still have to sign.
    pub missing: Vec<Code>,
    /// All results of the signature rules.
    pub results: Map<String, Value>,
    /// Clauses of the signature rules.
    pub clauses: Vec<ClauseId>,
}

/// Filter for a list of reports; an empty member does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ReportFilter {
    pub case_id: Option<CaseId>,
    pub status: Vec<ExceptionReportStatus>,
}
