//! Builds the placements of a time in care, and decides which matches and approvals stop counting when the child moves.
//!
//! - A long-term match of a fostered child belongs to the present carers, unless the child moves without a breakdown to
//!   a placement that is coded as long-term.
//! - An approval of relatives or parents in the 14 days before a move to other ones belongs to the new placement.
//! - A second approval in one placement belongs to the next of the same kind, if the child moves within three months.

use chrono::{Days, Months, NaiveDate};

use super::{End, Timeline};
use crate::care::homes::{GoesOn, group, has_broken_down};
use crate::care::placements::keeps_carer;
use crate::care::{Episode, Placement, PlacementGroup};
use crate::scope::Scope;

/// A panel's approval from more than this long before a move was for other carers than the new ones.
const PREPARES_MOVE: Months = Months::new(3);
/// An approval of relatives or parents from at most this long before a move is for the new placement.
const PREPARES_FAMILY: Days = Days::new(14);
const FAMILY: [Scope; 2] = [Scope::ConnectedPlacement, Scope::ParentPlacement];
/// The kinds of placement that a panel approves shortly before the move.
const APPROVED: [Scope; 3] =
    [Scope::EarlyPermanencePlacement, Scope::LongTermPlacement, Scope::ResidentialPlacement];

/// A child's time with one carer. A temporary stay elsewhere does not end it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Home {
    /// The first day on record.
    pub started_on: NaiveDate,
    /// The day on which the child moved on or left care.
    pub ended_on: Option<NaiveDate>,
    /// Its latest kind.
    pub group: Option<PlacementGroup>,
    /// Its latest code, if an episode gives it.
    pub code: Option<Placement>,
    /// Whether it is recorded as long-term foster care.
    pub is_long_term: bool,
    /// Whether the child came because the placement before it broke down.
    pub follows_breakdown: bool,
}

/// How the child came to a placement.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Change {
    /// The child stayed with the carer, or came into care.
    None,
    Move,
    Breakdown,
}

impl Home {
    /// Whether the carers are foster carers, related to the child or not.
    pub fn is_foster_care(&self) -> bool {
        matches!(self.group, Some(PlacementGroup::Foster | PlacementGroup::ConnectedPerson))
    }

    /// Whether the carers can be those of a match of this kind, although the placement's code does not say so yet.
    pub(super) fn may_become(&self, scope: Scope) -> bool {
        use PlacementGroup::{ConnectedPerson, Foster};
        let is_early = self.scopes().contains(&Scope::EarlyPermanencePlacement);
        match scope {
            _ if self.group.is_none() => true,
            Scope::AdoptivePlacement => is_early || self.code.is_none(),
            Scope::ParentPlacement | Scope::ResidentialPlacement => false,
            _ => matches!(self.group, Some(Foster | ConnectedPerson)),
        }
    }

    /// The scopes for the kinds of placement that this home is.
    pub(super) fn scopes(&self) -> Vec<Scope> {
        let of_group = match self.group {
            Some(PlacementGroup::Adoptive) => Some(Scope::AdoptivePlacement),
            Some(PlacementGroup::ConnectedPerson) => Some(Scope::ConnectedPlacement),
            Some(PlacementGroup::Parents) => Some(Scope::ParentPlacement),
            Some(PlacementGroup::Residential) => Some(Scope::ResidentialPlacement),
            _ => None,
        };
        let of_code = match self.code {
            Some(Placement::FosterEarlyPermanence | Placement::RelativeEarlyPermanence) => {
                Some(Scope::EarlyPermanencePlacement)
            }
            _ => self.is_long_term.then_some(Scope::LongTermPlacement),
        };
        of_group.into_iter().chain(of_code).collect()
    }
}

impl Timeline {
    /// Whether the second of two approvals during one placement was for the next placement of the same kind, which has not ended.
    pub fn is_for_next_placement(&self, scope: Scope, first: NaiveDate, second: NaiveDate) -> bool {
        let Some(home) = self.in_care().and_then(|time| time.placements.last()) else {
            return false;
        };
        let ended_on = |day: NaiveDate| self.end_of(scope, day).map(|end| end.on);
        first < second
            && Some(second) >= home.started_on.checked_sub_months(PREPARES_MOVE)
            && [first, second].map(ended_on) == [Some(home.started_on); 2]
            && home.scopes().contains(&scope)
    }

    /// Adds the placements of the latest time in care.
    pub(super) fn add_placements(&mut self, episodes: &[&Episode]) {
        let (mut before, mut was_away): (Option<&Episode>, bool) = (None, false);
        for episode in episodes.iter().copied() {
            if group(episode) == Some(PlacementGroup::Temporary) {
                was_away = true;
                continue;
            }
            let code = episode.placement;
            let home = Home {
                started_on: episode.started_on,
                ended_on: None,
                group: group(episode),
                code,
                is_long_term: code.and_then(Placement::is_long_term_fostering) == Some(true),
                follows_breakdown: false,
            };
            self.place(home, change(before, episode, was_away));
            (before, was_away) = (Some(episode), false);
        }
    }

    pub(super) fn place(&mut self, home: Home, change: Change) {
        let Some(time) = self.times.last_mut() else { return };
        let (on, before) = (home.started_on, time.placements.last().copied().unwrap_or_default());
        match time.placements.last_mut() {
            Some(_) if change == Change::None && home.group.is_none() => return,
            Some(last) if change == Change::None => {
                let Home { started_on, follows_breakdown, .. } = *last;
                *last = Home { started_on, follows_breakdown, ..home };
            }
            last => {
                last.into_iter().for_each(|last| last.ended_on = Some(on));
                time.placements
                    .push(Home { follows_breakdown: change == Change::Breakdown, ..home });
            }
        }
        let mut ended = before.scopes();
        if change == Change::None {
            ended.retain(|scope| !home.scopes().contains(scope));
            return self.end(Scope::Placement, on, &ended);
        }
        self.change(Scope::Placement, before.started_on, on, change == Change::Breakdown);
        ended.extend([Scope::Placement, Scope::PlanAndPlacement]);
        // A match can be with the present foster carers even if no one has changed the code of the placement.
        let may_be_matched = before.is_foster_care() || before.group.is_none();
        if may_be_matched && (change == Change::Breakdown || !home.is_long_term) {
            ended.push(Scope::LongTermPlacement);
        }
        // Carers who foster for adoption are matched before the placement becomes adoptive.
        if ended.contains(&Scope::EarlyPermanencePlacement)
            && home.group != Some(PlacementGroup::Adoptive)
        {
            ended.push(Scope::AdoptivePlacement);
        }
        let approved_from = (on.checked_sub_days(PREPARES_FAMILY))
            .max(before.started_on.succ_opt())
            .map_or(on, |from| from.min(on));
        for scope in ended {
            let is_again = FAMILY.contains(&scope) && home.scopes().contains(&scope);
            let keeps_from = if is_again { approved_from } else { on };
            self.ends.push(End { of: Scope::Placement, on, scope, keeps_from });
        }
        let keeps_from = on.checked_sub_months(PREPARES_MOVE).unwrap_or(on);
        self.ends.extend(APPROVED.map(|scope| End { of: Scope::Placement, on, scope, keeps_from }));
    }
}

fn change(before: Option<&Episode>, episode: &Episode, was_away: bool) -> Change {
    use crate::care::EpisodeStart::StartedCare;
    let Some(before) = before else {
        let is_move = episode.start.is_some_and(|it| it != StartedCare && !it.keeps_carer());
        return if is_move && !was_away { Change::Move } else { Change::None };
    };
    // Without a code for its start, an episode that changes nothing else can only be a move.
    let is_same =
        (before.legal_status, before.placement) == (episode.legal_status, episode.placement);
    match keeps_carer(before, episode, was_away) {
        GoesOn::Yes => Change::None,
        _ if has_broken_down(before) => Change::Breakdown,
        GoesOn::Unknown if !was_away && !is_same && before.placement_change.is_none() => {
            Change::None
        }
        _ => Change::Move,
    }
}
