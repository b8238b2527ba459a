//! The order and the times of an agenda. Permission: `panel.manage`, within the caller's scope.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::problem::Problem;
use permanence_http::values::time;
use permanence_http::{IfMatch, Json, Path, Reply, Routes, Tagged};
use uuid::Uuid;

use super::routes::{SittingPath, agenda};
use super::views_agenda::Agenda;
use crate::bookings::timetable::{self, Slot};
use crate::unusual::IfUnusual;

pub fn configure(routes: &mut Routes) {
    routes.add(set_agenda_times);
}

/// New times of items.
#[dto(input)]
pub struct AgendaTimes {
    /// The items, each with one of its bookings. Items that are not named keep their times.
    #[rule(items(1, 500), nested)]
    pub entries: Vec<AgendaTime>,
    /// Whether to refuse the request if it would have `warnings`, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// The time of one item.
#[dto(both)]
pub struct AgendaTime {
    /// Id of the booking.
    pub booking_id: Uuid,
    /// Start of the slot, in local time.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "10:00")]
    pub slot_start_time: String,
    /// End of the slot, in local time. Default: the slot keeps its length.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "10:30")]
    pub slot_end_time: Option<String>,
}

/// Set the times of an agenda
///
/// Gives several items their slots at once, so that they can change places. The agenda is in the order of these times. Each item
/// stays in its session, and siblings who are heard together move together. The policy checks each slot as in `moveBooking`; if
/// one is refused, nothing changes.
#[op(put "/v1/councils/{council}/sittings/{sittingId}/agenda/times", tag = "Panel", also(409, 503))]
async fn set_agenda_times(
    who: Authz<scope::PanelManage>,
    path: Path<SittingPath>,
    version: IfMatch,
    body: Json<AgendaTimes>,
) -> Reply<Tagged<Agenda>> {
    let slot = |(index, it): (usize, &AgendaTime)| {
        let starts_at =
            time(&format!("/entries/{index}/slotStartTime"), Some(&it.slot_start_time))?;
        Ok(Slot {
            booking_id: it.booking_id.into(),
            starts_at: starts_at.ok_or_else(|| Problem::internal("a valid time was not read"))?,
            ends_at: time(&format!("/entries/{index}/slotEndTime"), it.slot_end_time.as_ref())?,
        })
    };
    let slots = body.entries.iter().enumerate().map(slot).collect::<Reply<_>>()?;
    let context = who.context()?;
    let (id, if_unusual) = (path.sitting_id.into(), IfUnusual::sent(body.refuse_if_unusual));
    let warnings =
        Box::pin(timetable::set(&context, id, &admits(version), slots, if_unusual)).await?;
    agenda(context, path.sitting_id, &warnings).await
}
