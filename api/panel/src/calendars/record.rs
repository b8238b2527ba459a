//! The record of a calendar feed.

use chrono::{DateTime, Utc};
use permanence_core::Code;
use permanence_store::ids::{CalendarFeedId, PersonId};
use serde::{Deserialize, Serialize};

/// Whose dates a calendar has.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum CalendarOf {
    /// The sittings of a panel, with their deadlines.
    Panel(Code),
    /// The sittings, cases and tasks of a person.
    Person(PersonId),
}

impl CalendarOf {
    pub(super) fn panel(&self) -> Option<String> {
        if let Self::Panel(panel) = self { Some(panel.to_string()) } else { None }
    }

    pub(super) fn person(&self) -> Option<PersonId> {
        if let Self::Person(id) = self { Some(*id) } else { None }
    }
}

/// A calendar with an address of its own. The audit log stores its JSON form, without the address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CalendarFeed {
    pub id: CalendarFeedId,
    /// Hash of the key in the address. The key itself is not stored.
    #[serde(skip)]
    pub key_hash: Vec<u8>,
    /// The panel or person whose dates the calendar shows.
    pub of: CalendarOf,
    pub description: Option<String>,
    pub created_by: String,
    /// Time from which the address no longer works.
    pub revoked_at: Option<DateTime<Utc>>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}
