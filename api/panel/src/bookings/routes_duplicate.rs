//! When a request is refused because the child is already booked, adds a link to the existing booking to the error.

use permanence_core::Code;
use permanence_core::panel::places::BOOKED_TWICE;
use permanence_http::problem::Problem;
use permanence_service::CouncilContext;
use permanence_store::ids::{CaseId, SittingId};

use super::lists::list_as_stored;
use super::record::BookingFilter;
use super::service::NewBooking;

/// A limit that is above the number of bookings of one case, sitting and type of request, including withdrawn ones.
const MOST: u16 = 200;

/// What two bookings have in common if one is a duplicate of the other.
pub(super) struct BookingKey {
    pub(super) case_id: CaseId,
    pub(super) sitting_id: SittingId,
    pub(super) request_type: Code,
}

impl From<&NewBooking> for BookingKey {
    fn from(new: &NewBooking) -> Self {
        Self {
            case_id: new.case_id,
            sitting_id: new.place.sitting_id,
            request_type: new.request_type.clone(),
        }
    }
}

pub(super) async fn with_existing_booking(
    context: &CouncilContext,
    problem: Problem,
    key: BookingKey,
) -> Problem {
    if problem.detail != BOOKED_TWICE {
        return problem;
    }
    let filter = BookingFilter {
        case_id: Some(key.case_id),
        sitting_id: Some(key.sitting_id),
        request_type: vec![key.request_type],
        ..BookingFilter::default()
    };
    let (all, _) = list_as_stored(context, filter, None, MOST).await.unwrap_or_default();
    let first = all.iter().map(|it| &it.booking).find(|it| it.is_active() || it.is_waiting());
    problem.naming(&context.caller, "bookings", first.map(|it| it.id))
}
