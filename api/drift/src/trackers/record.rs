//! The tracker entry record.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_service::judged_by::JudgedBy;
use permanence_store::ids::{CaseId, TrackerEntryId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// A child's entry on a tracker. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct TrackerEntry {
    /// Unique id.
    pub id: TrackerEntryId,
    /// Tracker.
    pub tracker: Code,
    /// Section; `None` if the tracker has no sections.
    pub section: Option<Code>,
    /// Role that leads the section for this child.
    pub lead: Option<Code>,
    /// Id of the case.
    pub case_id: CaseId,
    /// Date on which the child joined the section.
    pub joined_on: NaiveDate,
    /// Role that added the child.
    pub added_by: Option<Code>,
    /// Date on which the child left the tracker.
    pub left_on: Option<NaiveDate>,
    /// Content, in the format of the tracker's schema.
    pub content: Map<String, Value>,
    /// Feedback, in date order.
    pub feedback: Vec<Feedback>,
    /// Moves, oldest first.
    pub moves: Vec<Move>,
    /// Edition and plugin that last checked the entry.
    #[serde(flatten)]
    pub judged_by: JudgedBy,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
}

/// Feedback on a child in a section.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Feedback {
    /// Date.
    pub given_on: NaiveDate,
    /// Role that gave the feedback.
    pub given_by: Code,
    /// Text.
    pub text: String,
}

/// A move to another section, to another lead, or off the tracker.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Move {
    /// Date.
    pub moved_on: NaiveDate,
    /// Previous section.
    pub from_section: Option<Code>,
    /// New section; `None` if the child left the tracker.
    pub to_section: Option<Code>,
    /// Previous lead.
    pub from_lead: Option<Code>,
    /// New lead.
    pub to_lead: Option<Code>,
    /// Date of the meeting that decided the move.
    pub meeting_on: Option<NaiveDate>,
    /// Reason.
    pub reason: Option<String>,
    /// Findings of the policy on the move.
    pub findings: Vec<permanence_core::Finding>,
    /// Edition of the policy that was applied.
    pub edition: String,
}

/// Filter for a list of entries; an empty member does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct EntryFilter {
    /// Entries on this tracker.
    pub tracker: Option<Code>,
    /// Entries in any of these sections.
    pub sections: Vec<Code>,
    /// Entries for this case.
    pub case_id: Option<CaseId>,
    /// Whether to include children who have left the tracker.
    pub left: bool,
}
