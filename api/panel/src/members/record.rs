//! The panel member record, with the term of office.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_store::ids::PanelMemberId;
use serde::{Deserialize, Serialize};

/// A member of staff who holds a post on a panel. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PanelMember {
    /// Unique id.
    pub id: PanelMemberId,
    /// Panel.
    pub panel: Code,
    /// Post, a role code.
    pub role: Code,
    /// Name of the person.
    pub name: String,
    /// The council's id for the person.
    pub person_ref: Option<String>,
    /// Post whose holder the person substitutes for.
    pub substitute_for: Option<Code>,
    /// First day of the term.
    pub from_on: NaiveDate,
    /// Last day of the term; `None` if it is open-ended.
    pub to_on: Option<NaiveDate>,
    /// Free-text note.
    pub note: Option<String>,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
}

/// Filter for a list of members; an empty member does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MemberFilter {
    /// Members of this panel.
    pub panel: Option<Code>,
    /// Members in any of these posts.
    pub roles: Vec<Code>,
    /// Members in office on this date.
    pub on: Option<NaiveDate>,
}
