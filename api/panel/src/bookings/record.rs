//! The booking record.

use permanence_core::Code;
pub use permanence_core::panel::BookingStatus;
use permanence_store::ids::{CaseId, DecisionId, SittingId};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};
use uuid::Uuid;

pub use permanence_service::records::Booking;

/// Filter for a list of bookings; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct BookingFilter {
    pub case_id: Option<CaseId>,
    pub sitting_id: Option<SittingId>,
    pub status: Vec<BookingStatus>,
    pub request_type: Vec<Code>,
}

/// What a booking says about the carers of siblings, whose bookings it names by [`Self::alias`].
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct StatedCarers {
    #[serde(rename = "sameAsIds")]
    pub same_as: Vec<Uuid>,
    #[serde(rename = "otherThanIds")]
    pub other_than: Vec<Uuid>,
}

impl StatedCarers {
    const FIELD: &str = "siblingCarers";

    /// A digest in place of the id, because a child's history and export must not lead to a sibling's records.
    pub(crate) fn alias(booking: &Booking) -> Uuid {
        let digest = Sha256::digest(booking.id.to_string());
        Uuid::from_u128(digest.iter().take(16).fold(0, |all, byte| (all << 8) | u128::from(*byte)))
    }

    /// A statement that cannot be read is none, so nothing is shared because of it.
    pub(crate) fn of(booking: &Booking) -> Self {
        booking
            .details
            .get(Self::FIELD)
            .and_then(|it| Self::deserialize(it).ok())
            .unwrap_or_default()
    }

    /// Notes in a new booking whether it has the carers of a sibling, and so of those who have that sibling's.
    pub(super) fn note(booking: &mut Booking, sibling: &Booking, is_same: bool) {
        let mut theirs = Self::of(sibling);
        theirs.same_as.push(Self::alias(sibling));
        let own =
            if is_same { theirs } else { Self { same_as: Vec::new(), other_than: theirs.same_as } };
        if let Value::Object(details) = &mut booking.details {
            details.insert(Self::FIELD.to_owned(), json!(own));
        }
    }
}

/// The reason for deferring the bookings of a closed case, and for cancelling its tasks.
pub(crate) const CASE_CLOSED: &str = "case_closed";

/// The same for the end of the child's time in care.
pub(crate) const CARE_ENDED: &str = "time_in_care_ended";

/// Whether a booking was deferred because its case was closed, or the child left care.
pub(crate) fn is_deferred_by_closure(booking: &Booking) -> bool {
    booking.status == BookingStatus::Deferred
        && matches!(booking.status_reason.as_deref(), Some(CASE_CLOSED | CARE_ENDED))
}

#[must_use]
pub fn recommendation_of(booking: &Booking) -> Option<DecisionId> {
    booking.read_details().ok()?.recommendation_id.flatten()
}
