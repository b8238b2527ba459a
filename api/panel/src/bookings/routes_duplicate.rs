//! When a request is refused because the child is already booked, adds a link to the existing booking to the error.

use permanence_core::Code;
use permanence_core::panel::places::BOOKED_TWICE;
use permanence_http::problem::Problem;
use permanence_service::CouncilContext;
use permanence_store::ids::{CaseId, SittingId};

use super::lists::list_as_stored;
use super::record::BookingFilter;

/// A limit that is above the number of bookings of one case, sitting and type of request, including withdrawn ones.
const MOST: u16 = 200;

/// What two bookings have in common if one is a duplicate of the other.
pub(super) type Wanted = (CaseId, SittingId, Code);

pub(super) async fn naming_first(
    context: &CouncilContext,
    problem: Problem,
    (case, sitting, request): Wanted,
) -> Problem {
    if problem.detail != BOOKED_TWICE {
        return problem;
    }
    let filter = BookingFilter {
        case_id: Some(case),
        sitting_id: Some(sitting),
        request_type: vec![request],
        ..BookingFilter::default()
    };
    let (all, _) = list_as_stored(context, filter, None, MOST).await.unwrap_or_default();
    let first = all.iter().map(|it| &it.booking).find(|it| it.is_active() || it.is_waiting());
    problem.naming(&context.caller, "bookings", first.map(|it| it.id))
}
