//! The parts of the overview about a child's moves between placements, and about bookings whose carers the child has since left.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::facts::sheet::Sheet;
use permanence_core::care::{CodedValue as _, Episode, Home, PlacementGroup, TimeInCare};
use permanence_core::rulebook::Policy;
use permanence_core::weekly::lost_homes;
use permanence_panel::bookings::carers_left::carers_left_on;
use permanence_panel::bookings::lists::DatedBooking;
use permanence_service::access::sealed::Seal;
use uuid::Uuid;

/// A change of carers. A temporary stay is none, and neither is a new code with the same carers.
#[dto]
pub struct CareMove {
    /// The first day with the new carers.
    pub moved_on: NaiveDate,
    /// The placement that the child left, as a code of the statutory return.
    #[rule(len(1, 10))]
    #[schema(example = "U4")]
    pub from_placement: Option<String>,
    /// The placement to which the child moved.
    #[rule(len(1, 10))]
    #[schema(example = "K2")]
    pub to_placement: Option<String>,
    /// The reason for the change of placement, as a code of the statutory return; null if none is recorded.
    #[rule(len(1, 500))]
    #[schema(example = "CREQB")]
    pub reason: Option<String>,
    /// Whether that reason shows a breakdown.
    pub is_breakdown: bool,
    /// Whether the child lost a permanent home, as on the weekly list. It is false in an earlier time in care.
    pub is_loss_of_home: bool,
}

/// An undecided booking that may be about carers whom the child has left.
#[dto]
pub struct BookingToCheck {
    /// Id of the booking.
    pub booking_id: Uuid,
    /// The day of the move.
    pub carers_left_on: NaiveDate,
}

impl BookingToCheck {
    pub(super) fn of(it: &DatedBooking, sheet: &Sheet<'_>, policy: &Policy) -> Option<Self> {
        let carers_left_on = carers_left_on(
            &it.booking,
            it.held_on,
            sheet.child,
            &sheet.timeline,
            policy.dictionary(),
        )?;
        Some(Self { booking_id: it.booking.id.into(), carers_left_on })
    }
}

impl CareMove {
    /// The child's moves, oldest first, without those that are sealed after an adoption.
    pub(super) fn all(sheet: &Sheet<'_>, seal: &Seal) -> Vec<Self> {
        let lost = lost_homes(&sheet.facts(), &sheet.timeline, sheet.as_of);
        let sealed_to = seal.up_to(sheet.child.case.id);
        let mut all = Vec::new();
        for time in sheet.timeline.times_in_care() {
            let moves = time.placements.iter().zip(time.placements.iter().skip(1));
            let shown = moves.filter(|(_, next)| Some(next.started_on) > sealed_to);
            all.extend(shown.map(|(left, next)| Self::new(time, left, next, &lost)));
        }
        all
    }

    fn new(time: &TimeInCare, left: &Home, next: &Home, lost: &[NaiveDate]) -> Self {
        let is_at_home = |episode: &&Episode| {
            episode.placement.is_none_or(|code| code.group() != PlacementGroup::Temporary)
        };
        let at_home = || time.episodes.iter().filter(is_at_home);
        let last =
            at_home().rfind(|it| (left.started_on..next.started_on).contains(&it.started_on));
        // `next.code` is the placement's latest code, so the code at the time of the move is taken from its first episode.
        let first = at_home().find(|it| it.started_on == next.started_on);
        Self {
            moved_on: next.started_on,
            from_placement: left.code.map(|it| it.code().to_owned()),
            to_placement: first.map_or(next.code, |it| it.placement).map(|it| it.code().to_owned()),
            reason: last.and_then(|it| it.placement_change.clone()),
            is_breakdown: next.follows_breakdown,
            is_loss_of_home: lost.contains(&next.started_on),
        }
    }
}
