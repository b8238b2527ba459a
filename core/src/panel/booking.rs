//! The booking: a case on the list of a sitting, with its slot, its type of request and its status.

use chrono::{DateTime, NaiveDate, NaiveTime, Utc};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::BookingDetails;
use crate::code::Code;
use crate::codes::codes;
use crate::contract::fact;
use crate::ids::Ids;
use crate::life_cycle::{BookingMove, LifeCycle};
use crate::rejection::Rejection;

/// Reason for the status of a booking on the waiting list.
pub const WAITING: &str = "waiting_list";

/// The fact that says what a booking is about.
pub const ABOUT: &str = "hearingAbout";

codes! {
    BookingStatus: "Status of a booking.";
    Listed = "listed": "The booking is on the agenda of its sitting.",
    RemovedFromList = "removed_from_list": "Removed from the agenda because required papers were missing.",
    Deferred = "deferred": "Deferred to another sitting.",
    Withdrawn = "withdrawn": "Withdrawn.",
    Decided = "decided": "A decision was recorded.",
}

impl BookingStatus {
    /// The status after a move; `None` if the move is not possible.
    pub fn after(self, wanted: BookingMove) -> Option<Self> {
        LifeCycle::after(self, wanted)
    }
}

/// A booking of a case on a sitting. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Booking<I: Ids> {
    pub id: I::Booking,
    pub case_id: I::Case,
    pub sitting_id: I::Sitting,
    /// Session of the sitting.
    pub session: Option<Code>,
    /// Start of the slot.
    pub slot_starts_at: Option<NaiveTime>,
    /// End of the slot.
    pub slot_ends_at: Option<NaiveTime>,
    /// Type of request to the panel.
    pub request_type: Code,
    pub status: BookingStatus,
    /// Reason for the status.
    pub status_reason: Option<String>,
    /// Whether the chair kept the booking on the agenda although papers were missing.
    pub maintained_by_chair: bool,
    /// Role that requested the booking.
    pub booked_by: String,
    /// Date of the booking.
    pub booked_on: NaiveDate,
    /// Id of the previous sitting, if the booking was moved.
    pub moved_from: Option<I::Sitting>,
    /// Facts sent with the booking, by their API names.
    pub facts: Map<String, Value>,
    /// Further details.
    pub details: BookingDetails<I>,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    /// Id of the item, if the case is heard together with those of siblings.
    #[serde(default)]
    pub item_id: Option<I::Item>,
    /// Id of the earlier booking that it continues, because the decision on that one postponed it.
    #[serde(default)]
    pub continues_id: Option<I::Booking>,
}

impl<I: Ids> Booking<I> {
    /// Whether two bookings are heard together as one item.
    pub fn is_heard_with(&self, other: &Self) -> bool {
        self.item_id.is_some() && self.item_id == other.item_id
    }

    /// The ids of the bookings of its item among those of its sitting, its own first.
    pub fn item_among(&self, bookings: &[Self]) -> Vec<I::Booking> {
        let siblings = bookings.iter().filter(|it| it.id != self.id && it.is_heard_with(self));
        std::iter::once(self).chain(siblings).map(|it| it.id).collect()
    }

    /// The option or the carers that it is about, if it says so.
    pub fn about(&self) -> Option<Code> {
        about_in(&Map::new(), &self.facts)
    }

    /// Whether it is on the list of its sitting.
    pub fn is_listed(&self) -> bool {
        self.status == BookingStatus::Listed
    }

    /// Whether it belongs to its sitting and is not decided: on the list, or removed from it.
    pub fn is_active(&self) -> bool {
        matches!(self.status, BookingStatus::Listed | BookingStatus::RemovedFromList)
    }

    /// Whether it is on the agenda or decided, so that it takes up a place on its sitting.
    pub fn holds_place(&self) -> bool {
        matches!(self.status, BookingStatus::Listed | BookingStatus::Decided)
    }

    /// Whether it is on the waiting list of its sitting.
    pub fn is_waiting(&self) -> bool {
        self.status == BookingStatus::Deferred && self.status_reason.as_deref() == Some(WAITING)
    }

    /// The status after a move, or the reason why it is not possible.
    pub fn after(&self, wanted: BookingMove) -> Result<BookingStatus, Rejection> {
        self.status.after(wanted).ok_or_else(|| {
            let reason = match (wanted, self.status) {
                (BookingMove::Decide, BookingStatus::Decided) => "The booking is already decided.",
                (BookingMove::Decide, BookingStatus::Deferred | BookingStatus::Withdrawn) => {
                    "The booking is not on the agenda of its sitting."
                }
                (BookingMove::Keep, _) => {
                    "The booking was not removed from the agenda because of missing papers."
                }
                (BookingMove::Relocate, _) => {
                    "The booking is decided or withdrawn. Create a new one."
                }
                (_, BookingStatus::Decided) => {
                    "The booking is decided. To change it, withdraw the decision first."
                }
                (_, BookingStatus::Withdrawn) => "The booking is already withdrawn.",
                (_, BookingStatus::Deferred) => {
                    "The booking is deferred, so it is on no agenda. Move it to a sitting first."
                }
                (_, BookingStatus::RemovedFromList) => {
                    "The booking was removed from the agenda because required papers were missing."
                }
                (_, BookingStatus::Listed) => "The booking is still on the agenda of its sitting.",
            };
            Rejection::Conflict(reason)
        })
    }
}

/// What a hearing is about, from the facts of its decision or else those of its booking.
pub fn about_in(decision: &Map<String, Value>, booking: &Map<String, Value>) -> Option<Code> {
    let mut said =
        [ABOUT, fact::OPTION].into_iter().flat_map(|it| [decision.get(it), booking.get(it)]);
    Code::new(said.find_map(|it| it?.as_str())?).ok()
}
