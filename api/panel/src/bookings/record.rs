//! The booking record.

use permanence_core::Code;
pub use permanence_core::panel::BookingStatus;
pub(crate) use permanence_core::panel::{ABOUT, about_in};
use permanence_core::rulebook::Policy;
use permanence_core::scope::{Scope, Scoped};
pub use permanence_service::records::Booking;
use permanence_store::ids::{CaseId, DecisionId, SittingId};

/// Filter for a list of bookings; an empty field does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct BookingFilter {
    pub case_id: Option<CaseId>,
    pub sitting_id: Option<SittingId>,
    pub status: Vec<BookingStatus>,
    pub request_type: Vec<Code>,
}

/// The reason for deferring the bookings of a closed case, and for cancelling its tasks.
pub(crate) const CASE_CLOSED: &str = "case_closed";

/// The reason for deferring the bookings of a child who has left care, and for cancelling their tasks.
pub(crate) const CARE_ENDED: &str = "time_in_care_ended";

/// Whether a booking was deferred because its case was closed, or the child left care.
pub(crate) fn is_deferred_by_closure(booking: &Booking) -> bool {
    booking.status == BookingStatus::Deferred
        && matches!(booking.status_reason.as_deref(), Some(CASE_CLOSED | CARE_ENDED))
}

pub(crate) fn recommendation_of(booking: &Booking) -> Option<DecisionId> {
    booking.details.recommendation_id
}

/// Whether a type of request is about carers, whatever its booking says.
pub(crate) fn is_about_carers(policy: &Policy, request_type: &Code) -> bool {
    let scope = policy.dictionary().scope(Scoped::Requests, request_type.as_str());
    is_match(policy, request_type) || scope.is_some_and(Scope::is_about_carers)
}

/// Whether a type of request asks to match the child with carers.
pub(crate) fn is_match(policy: &Policy, request_type: &Code) -> bool {
    let scope = policy.dictionary().scope(Scoped::Requests, request_type.as_str());
    request_type.as_str().ends_with("_match") || scope == Some(Scope::LongTermPlacement)
}
