//! Finds out whether a child has moved away from the carers whom a panel booking is about. The booking may then be out of date.

use chrono::NaiveDate;

use super::{About, Home, Timeline};
use crate::care::PlacementGroup;
use crate::scope::Scope;

impl Timeline {
    /// The day of the first move since a booking that took the child away from the booking's carers. A move to those carers does
    /// not count.
    pub fn carers_left_on(
        &self,
        scope: Scope,
        about: About<'_>,
        booked_on: NaiveDate,
    ) -> Option<NaiveDate> {
        let homes = &self.in_care().filter(|_| scope.is_about_carers())?.placements;
        let all = homes.iter().zip(homes.iter().skip(1));
        let mut moves = all.filter(|(_, next)| next.started_on >= booked_on);
        let (left, next) = moves.clone().next()?;
        let is_for_later = match about {
            About::NextCarers => true,
            // The move is on the day of the booking, and the records do not show which came first.
            _ if next.started_on == booked_on && may_be_proposed(scope, left, next) => true,
            About::PresentCarers => false,
            About::Unsaid | About::Plan(_) => {
                !may_be_meant(scope, left)
                    || (is_new_kind(scope, left, next) && !next.follows_breakdown)
            }
        };
        if is_for_later {
            moves.find(|(left, next)| may_be_proposed(scope, left, next))?;
        }
        moves.next().map(|(_, next)| next.started_on)
    }
}

/// Whether a request of this kind can be about the carers of a home.
fn may_be_meant(scope: Scope, home: &Home) -> bool {
    !scope.follows_carers()
        || home.scopes().contains(&scope)
        || (scope != Scope::ConnectedPlacement && home.may_become(scope))
}

/// Whether a move can be the move to the carers whom the request proposed. Carers found after a breakdown are not those, unless
/// the placement's code says so.
fn may_be_proposed(scope: Scope, left: &Home, next: &Home) -> bool {
    is_new_kind(scope, left, next)
        || next.scopes().contains(&scope)
        || (!next.follows_breakdown && (!scope.follows_carers() || next.may_become(scope)))
}

/// Whether the move gave the child the kind of home that the request is about. A request about any carers can prepare a move to the family.
fn is_new_kind(scope: Scope, left: &Home, next: &Home) -> bool {
    let is_of_kind = |home: &Home| match scope.follows_carers() {
        true => home.scopes().contains(&scope),
        false => {
            matches!(home.group, Some(PlacementGroup::ConnectedPerson | PlacementGroup::Parents))
        }
    };
    is_of_kind(next) && !is_of_kind(left)
}
