//! A decision on a case, with the members' views.

use chrono::{DateTime, NaiveDate, Utc};
use serde::{Deserialize, Serialize};

use super::DecisionDetails;
use crate::code::Code;
use crate::codes::codes;
use crate::ids::Ids;
use crate::life_cycle::{DecisionMove, LifeCycle as _};

codes! {
    DecisionKind: "Type of decision.";
    Panel = "panel": "Decision of the panel.",
    Chair = "chair": "Decision of the chair, after hearing the members' views.",
    Urgent = "urgent": "Urgent decision of an authorised officer, outside panel.",
    Recommendation = "recommendation": "Recommendation of the panel, on which somebody else decides.",
}

codes! {
    DecisionStatus: "Status of a decision.";
    InForce = "in_force": "It applies.",
    Withdrawn = "withdrawn": "It was withdrawn because it was recorded by mistake.",
}

/// A member's view on an item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MemberView {
    /// Role of the member.
    pub role: Code,
    /// View, in the member's words.
    pub view: Option<String>,
    /// Whether the member dissents.
    pub dissents: bool,
}

/// A decision. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Decision<I: Ids> {
    pub id: I::Decision,
    pub case_id: I::Case,
    /// Id of the booking; `None` for a decision outside panel.
    pub booking_id: Option<I::Booking>,
    pub sitting_id: Option<I::Sitting>,
    /// Type of decision.
    pub kind: DecisionKind,
    pub outcome: Code,
    /// Reasons for the decision.
    pub rationale: String,
    /// Conditions of the decision.
    pub conditions: Vec<String>,
    /// Timescale, as text.
    pub timescale: Option<String>,
    /// Views of the members.
    pub dissent: Vec<MemberView>,
    /// Whether the members agreed; `None` if not recorded.
    pub consensus: Option<bool>,
    /// Role that decided, or `panel`.
    pub decided_by: String,
    /// Date of the decision.
    pub decided_on: NaiveDate,
    /// Date of ratification.
    pub ratified_on: Option<NaiveDate>,
    /// Role that ratified the decision, or `panel`.
    pub ratified_by: Option<String>,
    /// Facts on which the policy assessed the decision.
    pub facts: serde_json::Value,
    /// Findings of the policy.
    pub findings: serde_json::Value,
    /// The policy's answer on the quorum.
    pub quorum: serde_json::Value,
    /// Further details.
    pub details: DecisionDetails<I>,
    /// Edition of the policy that was applied.
    pub edition: String,
    /// Id of the plugin that assessed the decision.
    pub plugin_id: String,
    /// Version of the plugin.
    pub plugin_version: String,
    /// SHA-256 of the plugin.
    pub plugin_digest: String,
    /// Capability that the plugin was asked for.
    pub operation: String,
    /// SHA-256 of the question to the plugin.
    pub request_hash: String,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    /// Date on which it was withdrawn.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withdrawn_on: Option<NaiveDate>,
}

impl<I: Ids> Decision<I> {
    pub fn status(&self) -> DecisionStatus {
        match self.withdrawn_on {
            None => DecisionStatus::InForce,
            Some(_) => DecisionStatus::Withdrawn,
        }
    }

    /// Whether a move of its life cycle is possible.
    pub fn allows(&self, wanted: DecisionMove) -> bool {
        self.status().allows(wanted)
    }
}
