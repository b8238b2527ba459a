//! The record of legal advice.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_store::ids::{BookingId, CaseId, LegalAdviceId};
use serde::{Deserialize, Serialize};

use crate::posts::record::OnBehalf;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct LegalAdviceDetails {
    /// Code: advice at the meeting, remote advice, or not required.
    pub kind: Option<Code>,
    /// Reason for remote advice.
    pub exceptional_reason: Option<String>,
    /// Date on which the lawyer confirmed the advice.
    pub confirmed_on: Option<NaiveDate>,
    /// Set if the user who recorded the advice does not hold the post that gave it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_behalf: Option<OnBehalf>,
}

/// Legal advice on a case. The audit log stores its JSON form without the text.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LegalAdvice {
    pub id: LegalAdviceId,
    pub case_id: CaseId,
    pub booking_id: Option<BookingId>,
    /// Role that gave the advice.
    pub given_by: Code,
    pub given_on: NaiveDate,
    /// Text of the advice; legally privileged.
    pub advice: Option<String>,
    pub details: LegalAdviceDetails,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}
