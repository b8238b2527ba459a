//! The hearing of one booking. Permissions: `panel.read`, and `panel.manage` to record who is in the room. Both within the caller's scope.

use permanence_api_macros::{dto, op};
use permanence_core::identifier::owned_id;
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::values::code;
use permanence_http::{About, IfMatch, Json, Path, Reply, Routes, Tagged};
use permanence_store::ids::BookingId;
use uuid::Uuid;

use super::room::{self, Change};
use super::views::HearingView;
use crate::attendance::record::Interest;
use crate::bookings::routes::BookingPath;
use crate::bookings::service::load;

pub fn configure(routes: &mut Routes) {
    routes.add(get_hearing).add(record_attendance_at_item);
}

/// Who is in the room at one item.
#[dto(input)]
pub struct ItemAttendance {
    /// Ids of everyone in the room, from the choices of the form in `getHearing`. Include those who stand down.
    #[serde(default)]
    #[rule(items(0, 500))]
    #[schema(example = json!([]))]
    pub present: Vec<Uuid>,
    /// The council's ids for the social workers and team managers of this item's children, to add to the list.
    #[serde(default)]
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub workers_present: Vec<String>,
    /// Guests to add to the list, for this booking only.
    #[serde(default)]
    #[rule(items(0, 50), nested)]
    pub guests: Vec<GuestRecord>,
    /// All interests in this booking. They replace the recorded ones.
    #[serde(default)]
    #[rule(items(0, 100), nested)]
    #[schema(example = json!([]))]
    pub interests: Vec<ItemInterest>,
    /// Whether to refuse the change with 409 if a recorded decision would lose its quorum. Default: false.
    #[schema(example = true)]
    pub keep_quorum: Option<bool>,
}

/// A guest at one item.
#[dto(both)]
pub struct GuestRecord {
    /// Name.
    #[rule(len(1, 200))]
    #[schema(example = "Robin Heath")]
    pub name: String,
    /// Role, a code of the list `roles`. A social worker or team manager is recorded as a presenter, anyone else as an observer.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "foster_carer")]
    pub role: String,
}

/// An interest that a person declares at one item.
#[dto(both)]
pub struct ItemInterest {
    /// Id of the person, as in `present`.
    pub attendee_id: Uuid,
    /// The interest, in words.
    #[rule(len(1, 2000))]
    #[schema(example = "Knows the carers.")]
    pub interest: String,
    /// Whether the person stands down for this item, as in `recordAttendance`.
    pub stands_down: bool,
}

impl ItemAttendance {
    fn read(self, booking_id: BookingId) -> Reply<Change> {
        let guests =
            self.guests.into_iter().enumerate().map(|(index, it)| {
                Ok((code(&format!("/guests/{index}/role"), &it.role)?, it.name))
            });
        let interest = |ItemInterest { attendee_id, interest, stands_down }| {
            (attendee_id, Interest { booking_id, interest, stands_down })
        };
        Ok(Change {
            present: self.present,
            workers: self.workers_present.into_iter().map(owned_id).collect(),
            guests: guests.collect::<Reply<_>>()?,
            interests: self.interests.into_iter().map(interest).collect(),
            keeps_quorum: self.keep_quorum.unwrap_or_default(),
        })
    }
}

/// Get the hearing of a booking
///
/// Returns what a screen for one item needs beside `getBooking`: who is in the room and in the chair, the quorum, the siblings who are
/// heard with the child, the panel's recommendation, and the form of a correction.
#[op(get "/v1/councils/{council}/bookings/{bookingId}/hearing", tag = "Panel", also(503))]
async fn get_hearing(
    who: Authz<scope::PanelRead>,
    path: Path<BookingPath>,
) -> Reply<About<Tagged<HearingView>>> {
    let context = who.context()?;
    let item = load(&context, path.booking_id.into()).await?;
    Box::pin(HearingView::tagged(&context, &item)).await
}

/// Record attendance at an item
///
/// Changes the sitting's attendance list from one item on. `If-Match` is the `etag` of `getHearing`, which also has the form.
///
/// A member who is not in `present` has left, and one who is new has arrived. That counts for this item, and for the later items of
/// the agenda that have no decision or recommendation yet. Earlier decisions keep their quorum. Workers and guests attend only
/// for their own children, and are only in those children's minutes.
#[op(put "/v1/councils/{council}/bookings/{bookingId}/attendance", tag = "Panel", also(409, 503))]
async fn record_attendance_at_item(
    who: Authz<scope::PanelManage>,
    path: Path<BookingPath>,
    version: IfMatch,
    body: Json<ItemAttendance>,
) -> Reply<About<Tagged<HearingView>>> {
    let (context, id) = (who.context()?, path.booking_id.into());
    let (item, change) = (load(&context, id).await?, body.0.read(id)?);
    Box::pin(room::record(&context, &item, &admits(version), change)).await?;
    Box::pin(HearingView::tagged(&context, &load(&context, id).await?)).await
}
