//! The record of a paper.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_core::life_cycle::{LifeCycle as _, PaperMove, PaperState};
use permanence_store::ids::{BookingId, CaseId, PaperworkId};
use serde::{Deserialize, Serialize};

/// A paper submitted for a booking. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Paper {
    /// Unique id.
    pub id: PaperworkId,
    /// Id of the booking.
    pub booking_id: BookingId,
    /// Id of the case.
    pub case_id: CaseId,
    /// Type of document, a code.
    pub document: Code,
    /// Time of receipt.
    pub received_at: DateTime<Utc>,
    /// Role that submitted the paper.
    pub submitted_by: Option<String>,
    /// Roles that approved the paper.
    pub approvals: Vec<Code>,
    /// Contents that the policy asks for, as codes.
    pub contents: Vec<Code>,
    /// Further details.
    pub details: serde_json::Value,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Date on which it was withdrawn.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withdrawn_on: Option<NaiveDate>,
}

impl Paper {
    /// Whether a move of its life cycle is possible.
    #[must_use]
    pub fn allows(&self, wanted: PaperMove) -> bool {
        let state = match self.withdrawn_on {
            None => PaperState::Received,
            Some(_) => PaperState::Withdrawn,
        };
        state.allows(wanted)
    }
}
