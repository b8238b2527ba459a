//! The sitting: one meeting of a panel on a day, with its sessions, hours and chair.

use std::collections::BTreeMap;

use chrono::{DateTime, NaiveDate, NaiveTime, Utc};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::{Apology, details};
use crate::code::Code;
use crate::codes::codes;
use crate::ids::Ids;
use crate::rejection::Rejection;

codes! {
    SittingStatus: "Status of a sitting.";
    Scheduled = "scheduled": "Planned.",
    Cancelled = "cancelled": "Cancelled.",
    Held = "held": "Took place.",
    Skipped = "skipped": "Left out of the pattern because of a bank holiday.",
}

/// A session: a part of a sitting with its own types of request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SittingSession {
    /// Code of the session.
    pub session: Code,
    /// Types of request that the session hears.
    pub request_types: Vec<Code>,
    /// Services whose cases the session hears; all if empty.
    pub services: Vec<Code>,
    /// Role that chairs the session.
    pub chair_role: Option<Code>,
    /// Whether the chair is assumed because the policy does not name one.
    pub chair_assumed: bool,
    /// Length of a slot, in minutes.
    pub slot_minutes: Option<u16>,
    /// Start time.
    pub starts_at: Option<NaiveTime>,
    /// End time.
    #[serde(default)]
    pub ends_at: Option<NaiveTime>,
    /// Time before which slots start, if the policy gives a part of the day.
    #[serde(default)]
    pub starts_before: Option<NaiveTime>,
    /// Maximum number of cases, if the council has set one.
    pub capacity: Option<u16>,
}

/// A sitting of a panel. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Sitting<I: Ids> {
    pub id: I::Sitting,
    pub panel: Code,
    pub held_on: NaiveDate,
    /// Start time, in local time.
    pub starts_at: Option<NaiveTime>,
    /// End time, in local time.
    pub ends_at: Option<NaiveTime>,
    /// Sessions; empty if the panel has none.
    pub sessions: Vec<SittingSession>,
    /// Maximum number of cases, if the council has set one.
    #[serde(default)]
    pub capacity: Option<u16>,
    /// Length of a slot in minutes where the session has none of its own.
    #[serde(default)]
    pub slot_minutes: Option<u16>,
    /// Role that chairs sessions without a chair of their own.
    pub chair_role: Option<Code>,
    /// Venue.
    pub location: Option<String>,
    pub status: SittingStatus,
    /// Whether the sitting does not fit the panel's pattern.
    pub off_pattern: bool,
    /// Reason for creating, moving or cancelling the sitting.
    pub off_pattern_reason: Option<String>,
    /// Previous date, if the sitting was moved.
    pub moved_from: Option<NaiveDate>,
    /// Deadlines and findings of the policy, computed when the sitting was created or last changed.
    pub deadlines: Value,
    /// Further details; see [`SittingDetails`].
    pub details: Value,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// The further details of a sitting, which are recorded with its attendance.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SittingDetails {
    /// Role that chaired it.
    pub chair: Option<Code>,
    /// Roles that chaired single sessions, by session.
    #[serde(default)]
    pub chairs: BTreeMap<Code, Code>,
    /// The people who sent their apologies.
    #[serde(default)]
    pub apologies: Vec<Apology>,
    /// All other members.
    #[serde(flatten)]
    pub other: Map<String, Value>,
}

impl<I: Ids> Sitting<I> {
    /// Reads the further details.
    pub fn read_details(&self) -> serde_json::Result<SittingDetails> {
        details::read(&self.details)
    }

    /// Changes the further details.
    pub fn edit_details(
        &mut self,
        change: impl FnOnce(&mut SittingDetails),
    ) -> serde_json::Result<()> {
        details::edit(&mut self.details, change)
    }

    /// The session with this code.
    pub fn session(&self, code: Option<&Code>) -> Option<&SittingSession> {
        self.sessions.iter().find(|session| Some(&session.session) == code)
    }

    /// The first session that hears this type of request from this service; otherwise the first that hears this type of
    /// request.
    pub fn session_for(&self, kind: &Code, service: Option<&str>) -> Option<&SittingSession> {
        let hears = |session: &&SittingSession| session.request_types.contains(kind);
        let of_service = |session: &&SittingSession| {
            session.services.is_empty()
                || service.is_some_and(|service| session.services.iter().any(|own| own == service))
        };
        let mut fitting = self.sessions.iter().filter(hears);
        fitting.clone().find(of_service).or_else(|| fitting.next())
    }

    /// The sessions that can hear a request: that of the service, or else all that hear its type.
    pub fn sessions_for(&self, kind: &Code, service: Option<&str>) -> Vec<&SittingSession> {
        let first = self.session_for(kind, service);
        let is_own = |session: &&SittingSession| {
            session.services.is_empty()
                || session.services.iter().any(|own| Some(own.as_str()) == service)
        };
        match first.filter(is_own) {
            Some(own) => vec![own],
            None => self.sessions.iter().filter(|it| it.request_types.contains(kind)).collect(),
        }
    }

    /// A sitting accepts bookings until the end of its day, also after its attendance was recorded.
    pub fn takes_bookings(&self, today: NaiveDate) -> Result<(), Rejection> {
        match self.status {
            SittingStatus::Scheduled => Ok(()),
            SittingStatus::Held if self.held_on == today => Ok(()),
            _ => Err(Rejection::Conflict("The sitting is over or cancelled. Choose another one.")),
        }
    }

    /// The role that chaired it, or one of its sessions.
    pub fn chaired_by(&self, session: Option<&Code>) -> Option<Code> {
        let mut details = self.read_details().ok()?;
        session.and_then(|session| details.chairs.remove(session)).or(details.chair)
    }

    /// The people who sent their apologies.
    pub fn apologies(&self) -> Vec<Apology> {
        self.read_details().map(|details| details.apologies).unwrap_or_default()
    }
}
