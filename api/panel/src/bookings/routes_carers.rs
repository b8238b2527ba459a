//! The carers of a booking. Permission: `panel.book`, within the caller's scope.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::{IfMatch, Json, Path, Reply, Routes, Tagged};

use super::carers;
use super::routes::BookingPath;
use super::views::BookingView;

pub(super) fn configure(routes: &mut Routes) {
    routes.add(set_booking_carers);
}

/// The carers whom a booking is about.
#[dto(input)]
pub struct BookingCarers {
    /// Their names, or the references of people of the kind `carer`. An empty list names no one.
    #[rule(items(0, 6))]
    #[schema(example = json!(["Robin Heath", "Sam Heath"]))]
    pub carers: Vec<String>,
}

/// Name the carers of a booking
///
/// Replaces the carers whom a booking is about. Once the panel has decided or recommended, the response is 409: send `carers`
/// with `correctDecision` instead.
#[op(put "/v1/councils/{council}/bookings/{bookingId}/carers", tag = "Panel", also(409, 503))]
async fn set_booking_carers(
    who: Authz<scope::PanelBook>,
    path: Path<BookingPath>,
    version: IfMatch,
    body: Json<BookingCarers>,
) -> Reply<Tagged<BookingView>> {
    let (context, id) = (who.context()?, path.booking_id.into());
    let judged = carers::set(&context, id, admits(version), &body.carers).await?;
    BookingView::tagged(&context, &judged).await
}
