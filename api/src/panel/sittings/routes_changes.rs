//! Changing, cancelling and reinstating sittings, and their history. Permissions: `panel.manage` and `panel.read`.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};

use super::changes::SittingChanges;
use super::routes::SittingPath;
use super::texts::SittingTexts;
use super::views::SittingView;
use super::views_sessions::{SessionInput, settings};
use super::{changes, reinstatement, service};
use crate::app::State;
use crate::auth::{Authz, scope};
use crate::cases::history::routes::CaseChangeView;
use crate::cases::history::service::changes_of_record;
use crate::http::outcome::admits;
use crate::http::{
    IfMatch, Json, Listing, MergePatch, Page, Patch, Path, Query, Reply, Routes, Tagged,
};
use crate::panel::bookings::routes::Reason;
use crate::panel::views::{code, context, time};

/// Registers these routes.
pub fn configure(routes: &mut Routes) {
    routes.add(update_sitting).add(reinstate_sitting).add(list_sitting_changes);
}

/// Changes to a sitting.
#[dto(input)]
pub struct SittingUpdate {
    /// Date. A new date moves the sitting with all that depends on it.
    #[schema(example = "2026-03-26")]
    pub held_on: Option<NaiveDate>,
    /// Start time, in local time. Booked slots move with it.
    #[rule(len(5, 5), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9]$")]
    #[schema(example = "13:30")]
    pub start_time: Patch<String>,
    /// End time, in local time. No slot ends later.
    #[rule(len(5, 5), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9]$")]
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
}

/// The status that a client can set on a planned sitting.
#[dto(code)]
pub enum SittingCancellation {
    /// The sitting is cancelled.
    Cancelled,
}

/// Paging of the changes of a sitting.
#[dto(query, paged)]
pub struct ListSittingChanges {}

impl SittingUpdate {
    fn read(self) -> Reply<SittingChanges> {
        let hour =
            |pointer: &str, patch: Patch<String>| -> Reply<Option<Option<chrono::NaiveTime>>> {
                patch.into_change().map(|text| time(pointer, text.as_ref())).transpose()
            };
        Ok(SittingChanges {
            held_on: self.held_on,
            starts_at: hour("/startTime", self.start_time)?,
            ends_at: hour("/endTime", self.end_time)?,
            capacity: self.capacity.into_change(),
            slot_minutes: self.slot_minutes.into_change(),
            sessions: settings(&self.sessions)?,
            chair_role: self
                .chair_role
                .into_change()
                .map(|text| text.map(|text| code("/chairRole", &text)).transpose())
                .transpose()?,
            location: self.location.into_change(),
            cancelled: self.status.is_some(),
            reason: self.reason,
        })
    }
}

/// Update a sitting
///
/// Moves or cancels a sitting, or changes its times, sessions, chair or venue. What depends on the date and the times
/// moves too: the deadlines, the due dates of open follow-ups, and the booked slots. If a booked slot would then be
/// outside the sitting, the response is 422. Cancelling a sitting defers its bookings, each with an event in the history
/// of its case; `reinstateSitting` undoes it.
#[op(patch "/v1/councils/{council}/sittings/{sittingId}", tag = "Panel", also(409, 503))]
async fn update_sitting(
    who: Authz<scope::PanelManage>,
    path: Path<SittingPath>,
    version: IfMatch,
    body: MergePatch<SittingUpdate>,
    state: State,
) -> Reply<Tagged<SittingView>> {
    let changes = body.0.read()?;
    let id = path.sitting_id.into();
    let sitting = changes::update(&context(&who, &state)?, id, admits(version), changes).await?;
    Ok(Tagged::new(SittingView::from(&sitting), sitting.version))
}

/// Reinstate a sitting
///
/// Undoes the cancellation of a sitting. Its bookings return to their slots, each with an event in the history of its case,
/// except those that were moved, withdrawn or booked again in the meantime, and those of closed cases. The reason for the
/// cancellation stays in the history. If the panel now has another sitting at that time, the response is 409.
#[op(post "/v1/councils/{council}/sittings/{sittingId}/reinstatement", tag = "Panel", also(409))]
async fn reinstate_sitting(
    who: Authz<scope::PanelManage>,
    path: Path<SittingPath>,
    version: IfMatch,
    body: Json<Reason>,
    state: State,
) -> Reply<Tagged<SittingView>> {
    let (context, id) = (context(&who, &state)?, path.sitting_id.into());
    let sitting = reinstatement::reinstate(&context, id, admits(version), body.0.reason).await?;
    Ok(Tagged::new(SittingView::from(&sitting), sitting.version))
}

/// List a sitting's changes
///
/// Returns every change to the sitting with its reason, newest first. The changes of its bookings are in the history of
/// their cases.
#[op(get "/v1/councils/{council}/sittings/{sittingId}/history", tag = "Panel")]
async fn list_sitting_changes(
    who: Authz<scope::PanelRead>,
    path: Path<SittingPath>,
    query: Query<ListSittingChanges>,
    listing: Listing,
    state: State,
) -> Reply<Page<CaseChangeView>> {
    let before = listing.after::<i64>(&query.0)?;
    let context = context(&who, &state)?;
    let sitting = service::get(&context, path.sitting_id.into()).await?;
    let subject = ("sitting", sitting.id.untyped());
    let (services, caller) = (&context.services, &context.caller);
    let (mut changes, next) =
        changes_of_record(services, caller, subject, before, query.limit).await?;
    let texts = SittingTexts::of(&context).await?;
    changes.iter_mut().for_each(|change| texts.limit_change(sitting.id, change));
    listing.page(changes.into_iter().map(CaseChangeView::from), next)
}
