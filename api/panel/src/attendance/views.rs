//! Attendance, apologies and interests, as the API returns them.

use permanence_api_macros::dto;
use uuid::Uuid;

use super::earlier::StoodDownBefore;
use super::record as stored;
use super::record::{Capacity, guest_name};

/// The apologies of a person who does not attend.
#[dto(both, from(apology: stored::Apology, name: Option<String>))]
pub struct ApologyRecord {
    /// Role of the person, a code of the list `roles`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "iro_manager")]
    pub role: String,
    /// The council's id for the person.
    #[rule(len(1, 200))]
    #[schema(example = "p-311")]
    pub person_ref: Option<String>,
    /// Reason.
    #[rule(len(1, 2000))]
    #[schema(example = "On leave.")]
    pub reason: Option<String>,
    /// Name of the person, as it was sent. Without it, the minutes have the name that belongs to `personRef`.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    #[value(name)]
    pub name: Option<String>,
}

/// An interest that a person declares in a booking.
#[dto(both, from(interest: stored::Interest))]
pub struct InterestRecord {
    /// Id of the booking.
    pub booking_id: Uuid,
    /// The interest, in words.
    #[rule(len(1, 2000))]
    #[schema(example = "Knows the carers.")]
    pub interest: String,
    /// Whether the person stands down for this booking. They then do not count for its quorum. Their seats and their
    /// chairing no longer open the child at any sitting.
    pub stands_down: bool,
}

/// The recorded attendance of one person.
#[dto(from(entry: &stored::Attendance, name: Option<&String>))]
pub struct AttendanceView {
    /// Id of the attendance record.
    pub id: Uuid,
    /// Role of the person.
    #[rule(len(1, 80))]
    #[schema(example = "iro_manager")]
    pub role: String,
    /// Capacity in which the person attends.
    pub capacity: Capacity,
    /// How the person takes part.
    #[rule(len(1, 80))]
    #[schema(example = "remote")]
    pub mode: Option<String>,
    /// The council's id for the person.
    #[rule(len(1, 200))]
    #[schema(example = "p-311")]
    #[value(entry.person())]
    pub person_ref: Option<String>,
    /// Id of the panel member.
    #[value(entry.member_id().map(Uuid::from))]
    pub member_id: Option<Uuid>,
    /// Role that the person substitutes for.
    #[rule(len(1, 80))]
    #[schema(example = "connected_persons_team_manager")]
    pub substitute_for: Option<String>,
    /// Grade of the substitute.
    #[rule(len(1, 80))]
    #[schema(example = "14")]
    #[value(entry.read_details().ok().and_then(|details| details.grade))]
    pub grade: Option<String>,
    /// Grade of the member who is substituted.
    #[rule(len(1, 80))]
    #[schema(example = "14")]
    #[value(entry.read_details().ok().and_then(|details| details.member_grade))]
    pub member_grade: Option<String>,
    /// Id of the only booking that the person attends for; null for all.
    pub booking_id: Option<Uuid>,
    /// Name of the person, from the council's record of them, or else `guestName`.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    #[value(name.cloned())]
    pub name: Option<String>,
    /// Interests that the person declared.
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    #[value(entry.interests().into_iter().map(InterestRecord::from).collect())]
    pub interests: Vec<InterestRecord>,
    /// True if the person was taken off the list by someone who could not see this interest. The entry only keeps the interest.
    #[value(entry.is_absent().then_some(true))]
    pub absent: Option<bool>,
    /// The name that was typed for the person.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    #[value(guest_name(entry))]
    pub guest_name: Option<String>,
}

/// A person who stood down for a booked child at another sitting.
#[dto]
pub struct StoodDownView {
    /// Id of the child's booking on this sitting.
    pub booking_id: Uuid,
    /// The council's id for the person.
    #[rule(len(1, 200))]
    #[schema(example = "p-311")]
    pub person_ref: String,
    /// Name of the person, if the council has a record of them.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: Option<String>,
    /// Id of the sitting at which they stood down.
    pub sitting_id: Uuid,
}

impl StoodDownView {
    pub(crate) fn new(one: &StoodDownBefore) -> Self {
        Self {
            booking_id: one.booking_id.into(),
            person_ref: one.person.clone(),
            name: one.name.clone(),
            sitting_id: one.sitting_id.into(),
        }
    }
}
