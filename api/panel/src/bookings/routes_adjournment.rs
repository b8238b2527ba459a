//! Adjourning a booking. Permission: `panel.record`, within the caller's scope.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::{IfMatch, Json, Path, Reply, Routes, Tagged};

use super::adjournment;
use super::routes::BookingPath;
use super::views::BookingView;

pub(super) fn configure(routes: &mut Routes) {
    routes.add(adjourn_booking);
}

/// Adjournment of a booking.
#[dto(input)]
pub struct BookingAdjournment {
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "The carers' report has to be read first.")]
    pub reason: String,
    /// What the panel has heard so far.
    #[rule(len(1, 20000))]
    #[schema(example = "The social worker presented the plan.")]
    pub heard: Option<String>,
    /// Whether it also applies to the brothers and sisters who are heard together with the child. All are adjourned, or none is.
    /// Cases outside your scope stay on the agenda.
    #[schema(example = false)]
    pub for_siblings: Option<bool>,
}

/// Adjourn a booking
///
/// For a case that the panel has begun to hear and will go on with at another sitting. The booking becomes `deferred`, with
/// `target` as after `deferBooking`, and `adjournments` keeps what was heard. Use `moveBooking` to put it on an agenda again.
#[op(post "/v1/councils/{council}/bookings/{bookingId}/adjournment", tag = "Panel", also(409, 503))]
async fn adjourn_booking(
    who: Authz<scope::PanelRecord>,
    path: Path<BookingPath>,
    version: IfMatch,
    body: Json<BookingAdjournment>,
) -> Reply<Tagged<BookingView>> {
    let BookingAdjournment { reason, heard, for_siblings } = body.0;
    let (context, id) = (who.context()?, path.booking_id.into());
    let judged = adjournment::adjourn(
        &context,
        id,
        admits(version),
        reason,
        heard,
        for_siblings == Some(true),
    )
    .await?;
    BookingView::tagged(&context, &judged).await
}
