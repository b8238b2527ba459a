//! The tracker entry record.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_service::fact_sheet::local_day;
use permanence_service::judged_by::JudgedBy;
use permanence_store::ids::{CaseId, TrackerEntryId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::posts::record::OnBehalf;

/// The value of `added_by` if the server added the child because they met a condition of the rulebook.
pub const BY_SERVER: &str = "server";

/// A child's entry on a tracker. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct TrackerEntry {
    pub id: TrackerEntryId,
    pub tracker: Code,
    /// Section; `None` if the tracker has no sections.
    pub section: Option<Code>,
    /// Role that leads the section for this child.
    pub lead: Option<Code>,
    pub case_id: CaseId,
    /// Date on which the child joined the section.
    pub joined_on: NaiveDate,
    pub added_by: Option<Code>,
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
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

impl TrackerEntry {
    /// An entry from today that says only that the child is on the tracker.
    pub(crate) fn blank(
        tracker: Code,
        case_id: CaseId,
        judged_by: JudgedBy,
        now: DateTime<Utc>,
    ) -> Self {
        Self {
            id: TrackerEntryId::generate(),
            tracker,
            section: None,
            lead: None,
            case_id,
            joined_on: local_day(now),
            added_by: None,
            left_on: None,
            content: Map::new(),
            feedback: Vec::new(),
            moves: Vec::new(),
            judged_by,
            version: 1,
            created_at: now,
            updated_at: now,
        }
    }

    #[must_use]
    pub fn is_by_condition(&self) -> bool {
        self.added_by.as_ref().is_some_and(|it| it.as_str() == BY_SERVER)
    }

    /// The role that added the child, if a person did.
    #[must_use]
    pub fn adding_role(&self) -> Option<&Code> {
        self.added_by.as_ref().filter(|_| !self.is_by_condition())
    }

    /// Whether the server added the child by a condition, and no one has written in the entry.
    #[must_use]
    pub fn is_untouched(&self) -> bool {
        self.is_by_condition()
            && self.content.is_empty()
            && self.feedback.is_empty()
            && self.moves.is_empty()
    }

    /// The move with which staff took the child off the tracker.
    pub(crate) fn taken_off(&self) -> Option<&Move> {
        let last = self.moves.last().filter(|it| it.to_section.is_none() && it.to_lead.is_none());
        self.left_on.and(last)
    }

    /// Whether the entry has no content at all, like one that a decision has just created.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        self.content.is_empty()
            && self.feedback.is_empty()
            && self.moves.is_empty()
            && [&self.section, &self.lead, &self.added_by].iter().all(|it| it.is_none())
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Feedback {
    pub given_on: NaiveDate,
    pub given_by: Code,
    pub text: String,
    /// Set if the user who recorded the feedback does not hold the post that gave it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_behalf: Option<OnBehalf>,
}

/// A move to another section, to another lead, or off the tracker.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Move {
    pub moved_on: NaiveDate,
    pub from_section: Option<Code>,
    /// New section; `None` if the child left the tracker.
    pub to_section: Option<Code>,
    pub from_lead: Option<Code>,
    pub to_lead: Option<Code>,
    /// Date of the meeting that decided the move.
    pub meeting_on: Option<NaiveDate>,
    pub reason: Option<String>,
    /// Whether the child was taken off while their records met no condition of the tracker. A later correction can change what
    /// the records say about that day.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub fitted_nowhere: bool,
    /// Findings of the policy on the move.
    pub findings: Vec<permanence_core::Finding>,
    pub edition: String,
}

/// Filter for a list of entries; an empty field does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct EntryFilter {
    pub tracker: Option<Code>,
    pub sections: Vec<Code>,
    pub case_id: Option<CaseId>,
    /// Whether to include children who have left the tracker.
    pub left: bool,
}
