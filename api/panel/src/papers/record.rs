//! The record of a paper.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_core::life_cycle::{LifeCycle as _, PaperMove, PaperState};
use permanence_core::panel::details;
use permanence_store::ids::{BookingId, CaseId, PaperworkId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// A paper submitted for a booking. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Paper {
    pub id: PaperworkId,
    pub booking_id: BookingId,
    pub case_id: CaseId,
    pub document: Code,
    pub received_at: DateTime<Utc>,
    pub submitted_by: Option<String>,
    pub approvals: Vec<Code>,
    /// Contents that the policy asks for, as codes.
    pub contents: Vec<Code>,
    /// See [`PaperDetails`].
    pub details: Value,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withdrawn_on: Option<NaiveDate>,
}

#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PaperDetails {
    /// Reference of the document in the council's own system.
    pub reference: Option<String>,
    /// The paper of an earlier booking of which this is a copy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub carried_from: Option<PaperworkId>,
    #[serde(flatten)]
    pub other: Map<String, Value>,
}

impl Paper {
    pub fn read_details(&self) -> serde_json::Result<PaperDetails> {
        details::read(&self.details)
    }

    pub fn edit_details(
        &mut self,
        change: impl FnOnce(&mut PaperDetails),
    ) -> serde_json::Result<()> {
        details::edit(&mut self.details, change)
    }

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
