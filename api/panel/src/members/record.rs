//! The panel member record, with the term of office.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_service::access::terms::Term;
use permanence_store::ids::PanelMemberId;
use serde::{Deserialize, Serialize};

/// A member of staff who holds a post on a panel. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PanelMember {
    pub id: PanelMemberId,
    pub panel: Code,
    /// Post, a role code.
    pub role: Code,
    pub name: String,
    /// The council's id for the person.
    pub person_ref: Option<String>,
    /// Post whose holder the person substitutes for.
    pub substitute_for: Option<Code>,
    /// First day of the term.
    pub from_on: NaiveDate,
    /// Last day of the term; `None` if it is open-ended.
    pub to_on: Option<NaiveDate>,
    pub note: Option<String>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    /// Whether the person is independent of the council's service; `None` if it is not recorded.
    #[serde(default)]
    pub independent: Option<bool>,
    /// The day from which their experience since qualifying counts.
    #[serde(default)]
    pub qualified_on: Option<NaiveDate>,
}

impl PanelMember {
    /// Whether a day is in the term.
    #[must_use]
    pub fn includes(&self, day: NaiveDate) -> bool {
        self.from_on <= day && self.to_on.is_none_or(|last| day <= last)
    }

    /// Whether another appointment is to the same post on some of the same days.
    pub(super) fn shares_post_with(&self, other: &Self) -> bool {
        self.id != other.id
            && (&self.panel, &self.role, &self.substitute_for)
                == (&other.panel, &other.role, &other.substitute_for)
            && (self.includes(other.from_on) || other.includes(self.from_on))
    }
}

impl From<&PanelMember> for Term {
    fn from(member: &PanelMember) -> Self {
        Self {
            id: member.id,
            person: member.person_ref.clone(),
            panel: member.panel.to_string(),
            post: member.role.to_string(),
            is_substitute: member.substitute_for.is_some(),
            from: member.from_on,
            to: member.to_on,
        }
    }
}

/// Filter for a list of members; an empty field does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MemberFilter {
    pub panel: Option<Code>,
    pub roles: Vec<Code>,
    /// Members in office on this date.
    pub on: Option<NaiveDate>,
}
