//! Changing, cancelling and reinstating sittings. Permission: `panel.manage`.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::clearing::Members;
use permanence_http::outcome::admits;
use permanence_http::values::{Reason, optional_code, time};
use permanence_http::{Changes, Clearable, IfMatch, Json, Patch, Path, Reply, Routes, Tagged};

use super::changes::SittingChanges;
use super::findings::add_to_sittings;
use super::routes::SittingPath;
use super::views::SittingView;
use super::views_sessions::{SessionInput, settings};
use super::{changes, reinstatement};
use crate::unusual::{IfUnusual, Unusual};

pub fn configure(routes: &mut Routes) {
    routes.add(update_sitting).add(reinstate_sitting);
}

/// Changes to a sitting.
#[dto(input)]
pub struct SittingUpdate {
    /// Date. A new date moves the sitting with all that depends on it.
    #[schema(example = "2026-03-26")]
    pub held_on: Option<NaiveDate>,
    /// Start time, in local time. Booked slots move with it.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "13:30")]
    pub start_time: Patch<String>,
    /// End time, in local time. No slot ends later.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "16:30")]
    pub end_time: Patch<String>,
    /// Maximum number of cases; null removes the limit.
    #[rule(range(1, 500))]
    #[schema(example = 12)]
    pub capacity: Patch<u16>,
    /// Length of a slot in minutes, for sittings without sessions and sessions without a length of their own.
    #[rule(range(5, 480))]
    #[schema(example = 30)]
    pub slot_minutes: Patch<u16>,
    /// Sessions with new settings; the others keep theirs.
    #[serde(default)]
    #[rule(items(0, 50), nested)]
    #[schema(example = json!([]))]
    pub sessions: Vec<SessionInput>,
    /// Role that chairs sessions without a chair of their own.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "head_of_service")]
    pub chair_role: Patch<String>,
    /// Venue.
    #[rule(len(1, 200))]
    #[schema(example = "Committee room 2")]
    pub location: Patch<String>,
    /// Send `cancelled` to cancel the sitting and defer its bookings. No other status can be set.
    pub status: Option<SittingCancellation>,
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "The room is flooded.")]
    pub reason: Option<String>,
    /// Names of the fields to clear, such as `capacity`.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
    /// Whether to refuse the request if it would have `warnings`, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl Clearable for SittingUpdate {
    const MEMBERS: Members = Members {
        clearable: &[
            "/startTime",
            "/endTime",
            "/capacity",
            "/slotMinutes",
            "/chairRole",
            "/location",
        ],
        ..Members::NONE
    };
}

/// The status that a client can set on a planned sitting.
#[dto(code)]
pub enum SittingCancellation {
    /// The sitting is cancelled.
    Cancelled,
}

impl SittingUpdate {
    fn read(self) -> Reply<SittingChanges> {
        let hour =
            |pointer: &str, patch: Patch<String>| -> Reply<Option<Option<chrono::NaiveTime>>> {
                patch.into_change().map(|text| time(pointer, text.as_ref())).transpose()
            };
        let role = |text: Option<String>| optional_code("/chairRole", text.as_ref());
        Ok(SittingChanges {
            held_on: self.held_on,
            starts_at: hour("/startTime", self.start_time)?,
            ends_at: hour("/endTime", self.end_time)?,
            capacity: self.capacity.into_change(),
            slot_minutes: self.slot_minutes.into_change(),
            sessions: settings(&self.sessions)?,
            chair_role: self.chair_role.into_change().map(role).transpose()?,
            location: self.location.into_change(),
            cancelled: self.status.is_some(),
            reason: self.reason,
            if_unusual: IfUnusual::sent(self.refuse_if_unusual),
        })
    }
}

/// Update a sitting
///
/// Moves or cancels a sitting, or changes its times, sessions, chair or venue. The deadlines, the due dates of open tasks and the
/// booked slots move with it. If a booked slot would then be outside the sitting, the response is 422. Cancelling a sitting
/// defers its bookings, each with an event in the history of its case; `reinstateSitting` undoes it.
///
/// A move never brings a booking's deadline for papers forward to today or earlier. The booking then keeps its old deadline, up
/// to the day of the sitting, and the administrator gets the task `papers_deadline_kept`. If a sitting completed a repeating
/// task, cancelling the sitting opens that task again.
#[op(patch "/v1/councils/{council}/sittings/{sittingId}", tag = "Panel", also(409, 503))]
async fn update_sitting(
    who: Authz<scope::PanelManage>,
    path: Path<SittingPath>,
    version: IfMatch,
    body: Changes<SittingUpdate>,
) -> Reply<Tagged<SittingView>> {
    let (context, id) = (who.context()?, path.sitting_id.into());
    let body = body.0;
    let changes = body.read()?;
    let (mut sitting, warnings) = changes::update(&context, id, admits(version), changes).await?;
    add_to_sittings(&context, std::slice::from_mut(&mut sitting)).await?;
    let view = SittingView::checked(&context, &sitting).await?;
    Ok(Tagged::new(SittingView { warnings: Unusual::views(&warnings), ..view }, sitting.version))
}

/// Reinstate a sitting
///
/// Undoes the cancellation of a sitting. Its bookings return to their slots, each with an event in the history of its case,
/// except those that were moved, withdrawn or booked again in the meantime, and those of closed cases. The reason for the
/// cancellation stays in the history. If the panel now has another sitting at that time, the response is 409.
#[op(post "/v1/councils/{council}/sittings/{sittingId}/reinstatement", tag = "Panel", also(409, 503))]
async fn reinstate_sitting(
    who: Authz<scope::PanelManage>,
    path: Path<SittingPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<SittingView>> {
    let (context, id) = (who.context()?, path.sitting_id.into());
    let mut sitting =
        reinstatement::reinstate(&context, id, admits(version), body.0.reason).await?;
    add_to_sittings(&context, std::slice::from_mut(&mut sitting)).await?;
    Ok(Tagged::new(SittingView::checked(&context, &sitting).await?, sitting.version))
}
