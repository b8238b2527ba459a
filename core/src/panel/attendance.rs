//! The attendance of one person at a sitting.

use chrono::{DateTime, NaiveDate, Utc};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::details;
use crate::code::Code;
use crate::codes::codes;
use crate::ids::Ids;

codes! {
    Capacity: "Capacity in which a person attends.";
    Member = "member": "Member of the panel.",
    Substitute = "substitute": "Substitute for a member.",
    Presenter = "presenter": "Presents a case.",
    Observer = "observer": "Observer.",
}

/// A person's attendance at a sitting. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Attendance<I: Ids> {
    pub id: I::Attendance,
    pub sitting_id: I::Sitting,
    /// Id of the only booking that the person attends for; `None` for all.
    pub booking_id: Option<I::Booking>,
    /// Role of the person.
    pub role: Code,
    /// How the person takes part, for example remotely.
    pub mode: Option<Code>,
    pub capacity: Capacity,
    /// The council's id for the person.
    pub person_ref: Option<String>,
    /// Role that the person substitutes for.
    pub substitute_for: Option<Code>,
    /// Further details; see [`AttendanceDetails`].
    pub details: Value,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// The further details of a person's attendance.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct AttendanceDetails<I: Ids> {
    /// Grade of the substitute.
    pub grade: Option<String>,
    /// Grade of the member who is substituted.
    pub member_grade: Option<String>,
    /// Id of the panel member.
    pub member_id: Option<I::Member>,
    /// Interests that the person declared.
    #[serde(default)]
    pub interests: Vec<Interest<I>>,
    /// Set if the person was taken off the list, and the entry only keeps an interest.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub absent: Option<Absence>,
    /// All other members.
    #[serde(flatten)]
    pub other: Map<String, Value>,
}

/// A person who was taken off the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Absence {
    /// The council's id for the person. Unlike `Attendance::person_ref`, it gives the person no access to the sitting's cases.
    pub person_ref: Option<String>,
}

/// An interest that a person declared in an item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Interest<I: Ids> {
    pub booking_id: I::Booking,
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
    pub reason: Option<String>,
}

/// The apologies that a member has sent themselves. They appear in the attendance only once the task to agree them is completed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SentApologies {
    /// The day of the sitting when they were sent.
    pub held_on: NaiveDate,
    pub reason: Option<String>,
    pub substitute: Option<Substitute>,
    /// The day on which the member took them back.
    pub withdrawn_on: Option<NaiveDate>,
}

/// The person whom a member proposes in their place for one sitting.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Substitute {
    /// The council's id for the person.
    pub person_ref: String,
    /// The post that they would fill.
    pub substitute_for: Code,
}

impl<I: Ids> Attendance<I> {
    /// Reads the further details.
    pub fn read_details(&self) -> serde_json::Result<AttendanceDetails<I>> {
        details::read(&self.details)
    }

    /// Changes the further details.
    pub fn edit_details(
        &mut self,
        change: impl FnOnce(&mut AttendanceDetails<I>),
    ) -> serde_json::Result<()> {
        details::edit(&mut self.details, change)
    }

    /// Interests that the person declared.
    pub fn interests(&self) -> Vec<Interest<I>> {
        self.read_details().map(|details| details.interests).unwrap_or_default()
    }

    /// Whether the person takes part in a booking that is heard alone.
    pub fn is_for(&self, booking: I::Booking) -> bool {
        !self.is_absent()
            && self.booking_id.is_none_or(|id| id == booking)
            && !self.stands_down_for(&[booking])
    }

    /// The attendance of the people who take part in an item, given by the ids of its bookings. Siblings are heard together, so a
    /// person who attends or stands down for one does so for all, and is counted once.
    pub fn of_item<'a>(list: &'a [Self], item: &[I::Booking]) -> Vec<&'a Self> {
        let first_booking = |entry: &Self| {
            let is_same = |it: &&Self| it.role == entry.role && it.person_ref == entry.person_ref;
            let has = |id: &I::Booking| {
                list.iter().filter(is_same).any(|it| it.booking_id == Some(*id) && !it.is_absent())
            };
            item.iter().copied().find(has)
        };
        let takes_part = |entry: &&Self| {
            !entry.is_absent()
                && !entry.stands_down_for(item)
                && (entry.booking_id.is_none() || entry.booking_id == first_booking(entry))
        };
        list.iter().filter(takes_part).collect()
    }

    /// Whether the person stands down for one of these bookings.
    pub fn stands_down_for(&self, bookings: &[I::Booking]) -> bool {
        self.interests().iter().any(|one| one.stands_down && bookings.contains(&one.booking_id))
    }

    /// The bookings that the entry names.
    pub fn bookings(&self) -> impl Iterator<Item = I::Booking> + use<I> {
        self.interests().into_iter().map(|interest| interest.booking_id).chain(self.booking_id)
    }

    /// The entry without its interests in other bookings than these; `None` if it is for another booking.
    pub fn limited_to(&self, is_wanted: impl Fn(I::Booking) -> bool) -> Option<Self> {
        let mut entry = self.booking_id.is_none_or(&is_wanted).then(|| self.clone())?;
        entry
            .edit_details(|details| details.interests.retain(|one| is_wanted(one.booking_id)))
            .ok()?;
        Some(entry)
    }

    /// Whether the person was taken off the list, and the entry only keeps an interest.
    pub fn is_absent(&self) -> bool {
        self.read_details().is_ok_and(|details| details.absent.is_some())
    }

    /// The person's reference, also if they are absent.
    pub fn person(&self) -> Option<String> {
        self.person_ref.clone().or_else(|| self.read_details().ok()?.absent?.person_ref)
    }

    /// Id of the panel member, if recorded.
    pub fn member_id(&self) -> Option<I::Member> {
        self.read_details().ok()?.member_id
    }
}
