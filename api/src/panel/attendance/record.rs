//! The attendance record of one person at a sitting.

use chrono::{DateTime, Utc};
use permanence_api_macros::dto;
use permanence_core::Code;
use serde::{Deserialize, Serialize};

use crate::store::ids::{AttendanceId, BookingId, PanelMemberId, SittingId};

/// Capacity in which a person attends.
#[dto(code)]
pub enum Capacity {
    /// Member of the panel.
    Member,
    /// Substitute for a member.
    Substitute,
    /// Presents a case.
    Presenter,
    /// Observer.
    Observer,
}

/// A person's attendance at a sitting. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Attendance {
    /// Unique id.
    pub id: AttendanceId,
    /// Id of the sitting.
    pub sitting_id: SittingId,
    /// Id of the only booking that the person attends for; `None` for all.
    pub booking_id: Option<BookingId>,
    /// Role of the person.
    pub role: Code,
    /// How the person takes part, for example remotely.
    pub mode: Option<Code>,
    /// Capacity.
    pub capacity: Capacity,
    /// The council's id for the person.
    pub person_ref: Option<String>,
    /// Role that the person substitutes for.
    pub substitute_for: Option<Code>,
    /// Further details.
    pub details: serde_json::Value,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
}

/// An interest that a person declared in an item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Interest {
    /// Id of the booking.
    pub booking_id: BookingId,
    /// The interest, in words.
    pub interest: String,
    /// Whether the person stands down for the item, so that they do not count for its quorum.
    pub stands_down: bool,
}

/// The apologies of a person who does not attend.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Apology {
    /// Role of the person.
    pub role: Code,
    /// The council's id for the person.
    pub person_ref: Option<String>,
    /// Reason.
    pub reason: Option<String>,
}

impl Attendance {
    /// Interests that the person declared.
    #[must_use]
    pub fn interests(&self) -> Vec<Interest> {
        let all = self.details.get("interests").cloned().unwrap_or_default();
        serde_json::from_value(all).unwrap_or_default()
    }

    /// Whether the person takes part in an item.
    #[must_use]
    pub fn is_for(&self, booking: BookingId) -> bool {
        let stands_down = |one: &Interest| one.booking_id == booking && one.stands_down;
        !self.is_absent()
            && self.booking_id.is_none_or(|id| id == booking)
            && !self.interests().iter().any(stands_down)
    }

    pub(crate) fn set_interests(&mut self, interests: &[Interest]) {
        if let Some(details) = self.details.as_object_mut() {
            details.insert("interests".to_owned(), serde_json::json!(interests));
        }
    }

    /// The bookings that the entry names.
    pub(crate) fn bookings(&self) -> impl Iterator<Item = BookingId> + use<> {
        self.interests().into_iter().map(|interest| interest.booking_id).chain(self.booking_id)
    }

    /// The entry without its interests in other bookings than these; `None` if it is for another booking.
    pub(crate) fn limited_to(&self, is_wanted: impl Fn(BookingId) -> bool) -> Option<Self> {
        let mut entry = self.booking_id.is_none_or(&is_wanted).then(|| self.clone())?;
        let mut interests = self.interests();
        interests.retain(|interest| is_wanted(interest.booking_id));
        entry.set_interests(&interests);
        Some(entry)
    }

    /// Whether the person was taken off the list, and the entry only keeps an interest.
    #[must_use]
    pub fn is_absent(&self) -> bool {
        self.details.get("absent").is_some()
    }

    /// The person's reference, also if they are absent.
    #[must_use]
    pub fn person(&self) -> Option<&str> {
        self.person_ref.as_deref().or_else(|| self.details.pointer("/absent/personRef")?.as_str())
    }

    /// Id of the panel member, if recorded.
    #[must_use]
    pub fn member_id(&self) -> Option<PanelMemberId> {
        self.details.get("memberId")?.as_str()?.parse().ok()
    }
}
