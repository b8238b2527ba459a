//! The booking record.

use permanence_core::Code;
pub use permanence_core::panel::BookingStatus;
use permanence_store::ids::{CaseId, SittingId};

pub use permanence_service::records::Booking;

/// Filter for a list of bookings; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct BookingFilter {
    pub case_id: Option<CaseId>,
    pub sitting_id: Option<SittingId>,
    pub status: Vec<BookingStatus>,
    pub request_type: Vec<Code>,
}
