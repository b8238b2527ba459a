//! The record of a person.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::contract::code::TEAM_MANAGER;
use permanence_service::access::cover::Cover;
use permanence_service::external::record::ExternalRef;
use permanence_store::ids::PersonId;
use serde::{Deserialize, Serialize};

/// Kind of person.
#[dto(code)]
pub enum PersonKind {
    /// Works for the council.
    Staff,
    /// Cares for a child.
    Carer,
    /// Anyone else, such as a professional of another service.
    Other,
}

/// A person whom records refer to. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Person {
    pub id: PersonId,
    /// Id of the person in the council's own systems; for a user, the `sub` claim of their tokens.
    pub reference: Option<String>,
    pub name: String,
    pub kind: PersonKind,
    /// Roles, as codes of the council.
    pub roles: Vec<Code>,
    pub team: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub note: Option<String>,
    /// Last day in the role; `None` while the person is active.
    pub left_on: Option<NaiveDate>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    #[serde(default)]
    pub external_refs: Vec<ExternalRef>,
    /// Whether they get one message a day instead of each by itself.
    #[serde(default)]
    pub daily_summary: bool,
    /// The user id of the colleague who covers for them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub covered_by: Option<String>,
    /// The last day of that cover.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub covered_until: Option<NaiveDate>,
}

impl Person {
    /// The cover for their leave, also if it has ended.
    pub(crate) fn cover(&self) -> Option<Cover> {
        let is_manager = self.roles.iter().any(|it| *it == *TEAM_MANAGER);
        Some(Cover {
            by: self.covered_by.clone()?,
            until: self.covered_until?,
            absent: self.reference.clone()?,
            team: self.team.clone().filter(|_| is_manager),
        })
    }

    /// Whether the person's last day is over.
    pub(crate) fn has_left(&self, today: NaiveDate) -> bool {
        self.left_on.is_some_and(|last| last < today)
    }
}

/// Filter for a list of people; an empty member does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PersonFilter {
    pub reference: Option<String>,
    pub kind: Vec<PersonKind>,
    pub team: Vec<String>,
    /// People who have not left before this day.
    pub active_on: Option<NaiveDate>,
}

/// Position of the last person of a page, in the order of names.
pub type PersonCursor = (String, PersonId);
