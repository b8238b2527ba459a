//! The placements of a period of care, one for each carer, and the moves between them.
//!
//! A move is a change of carer. So the first placement, a temporary stay, a new legal status, and an adoptive placement with the
//! present foster carer are not moves. Where the records do not show whether the carer changed, no move is counted, and the list is
//! complete only from the next day.

use chrono::NaiveDate;

use super::codes::{EpisodeStart, Placement, PlacementGroup};
use super::facts::last_seen;
use super::homes::{GoesOn, goes_on, group};
use super::spells::CareOnDay;
use super::{CareHistory, Episode};

/// A child's time with one carer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Stay {
    /// The first day on record.
    pub started_on: NaiveDate,
    /// The last day, if the child has left.
    pub ended_on: Option<NaiveDate>,
    /// Its latest code.
    pub placement: Option<Placement>,
    /// Whether it began with a move from another carer.
    pub is_move: bool,
}

/// The placements of one period of care.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Placements {
    /// The placements on record, in order.
    pub stays: Vec<Stay>,
    /// The first day from which no move can be missing; `None` if the whole period is known.
    pub known_from: Option<NaiveDate>,
}

impl Placements {
    /// The placements of the present period of care; `None` if no episode is open. `began` is the first day in care, if another
    /// source gives it exactly.
    #[must_use]
    pub fn on(history: &CareHistory, as_of: NaiveDate, began: Option<NaiveDate>) -> Option<Self> {
        let (history, _) = last_seen::known(history, as_of);
        let period = CareOnDay::on(&history, as_of).period();
        let mut placements = (!period.is_empty()).then(|| Self::of_period(&period, began))?;
        for stay in &mut placements.stays {
            stay.ended_on = stay.ended_on.filter(|end| *end <= as_of);
        }
        Some(placements)
    }

    /// The placements of a period of care whose episodes are given latest first.
    pub(super) fn of_period(period: &[&Episode], began: Option<NaiveDate>) -> Self {
        let mut placements = Self::default();
        let Some(first) = period.last() else { return placements };
        let is_whole = began.map_or(first.starts_care(), |began| began >= first.started_on);
        if !is_whole {
            placements.known_from = Some(first.started_on);
        }
        let (mut before, mut was_away): (Option<&Episode>, bool) = (None, false);
        for episode in period.iter().rev().copied() {
            if group(episode) == Some(PlacementGroup::Temporary) {
                was_away = true;
                continue;
            }
            let kept = match (before, episode.start) {
                (Some(before), _) => keeps_carer(before, episode, was_away),
                (None, _) if is_whole => GoesOn::Yes,
                (None, None | Some(EpisodeStart::StartedCare)) => GoesOn::Unknown,
                (None, _) if was_away => GoesOn::Unknown,
                (None, Some(start)) if start.keeps_carer() => GoesOn::Yes,
                (None, Some(_)) => GoesOn::No,
            };
            placements.add(episode, kept);
            (before, was_away) = (Some(episode), false);
        }
        // A child who is away for a few days has not left.
        if let Some(last) = placements.stays.last_mut().filter(|_| was_away) {
            last.ended_on = period.first().and_then(|latest| latest.ended_on);
        }
        placements
    }

    fn add(&mut self, episode: &Episode, kept: GoesOn) {
        let Episode { started_on, ended_on, placement, .. } = *episode;
        if kept == GoesOn::Unknown {
            self.doubt_to(started_on);
        }
        match self.stays.last_mut() {
            Some(last) if kept != GoesOn::No => {
                (last.ended_on, last.placement) = (ended_on, placement);
            }
            last => {
                if let Some(last) = last {
                    last.ended_on = last.ended_on.or(Some(started_on));
                }
                let is_move = kept == GoesOn::No;
                self.stays.push(Stay { started_on, ended_on, placement, is_move });
            }
        }
    }

    /// Notes that a move on or before this day may be missing.
    pub fn doubt_to(&mut self, day: NaiveDate) {
        self.known_from = self.known_from.max(day.succ_opt());
    }

    /// The days of the moves, in order.
    pub fn moves(&self) -> impl Iterator<Item = NaiveDate> {
        self.stays.iter().filter(|stay| stay.is_move).map(|stay| stay.started_on)
    }

    /// Whether every move after this day is on record.
    pub(super) fn is_known_after(&self, day: NaiveDate) -> bool {
        self.known_from.is_none_or(|from| from.pred_opt() <= Some(day))
    }
}

/// Whether the carer stays the same from one episode to the next, even if the kind of placement changes.
pub(super) fn keeps_carer(earlier: &Episode, later: &Episode, temporary_between: bool) -> GoesOn {
    let was_fostered =
        matches!(group(earlier), Some(PlacementGroup::Foster | PlacementGroup::ConnectedPerson));
    let is_adopted_by_carer = was_fostered && later.placement.is_some_and(is_with_foster_carer);
    let is_same = !temporary_between && later.start.is_some_and(EpisodeStart::keeps_carer);
    if is_same || is_adopted_by_carer {
        return GoesOn::Yes;
    }
    goes_on(earlier, later, temporary_between)
}

/// Whether it is an adoptive placement with the child's foster carer.
pub(super) const fn is_with_foster_carer(placement: Placement) -> bool {
    matches!(
        placement,
        Placement::AdoptiveConsentSameCarer
            | Placement::AdoptiveOrderSameCarer
            | Placement::OldAdoptiveSameCarer
    )
}
