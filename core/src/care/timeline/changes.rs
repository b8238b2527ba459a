//! Records the days on which one plan, placement or legal status replaced another, and decides whether a record from shortly
//! before such a day belongs to the old one or the new one.
//!
//! A meeting or a date does not say what it was for, so it belongs to the one whose first day is nearer. A hearing [does
//! say](super::About).

use chrono::{Days, NaiveDate};

use super::{End, Timeline};
use crate::scope::Scope;

/// After a breakdown, only records from this long before the move can be about the new placement.
const PREPARES_SUDDEN_MOVE: Days = Days::new(7);

/// The start of a plan, a placement or a legal status that follows another in the same time in care.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SpanChange {
    /// [`Scope::Plan`], [`Scope::Placement`] or [`Scope::LegalStatus`].
    pub of: Scope,
    /// The first day of the new span.
    pub on: NaiveDate,
    /// The first day of the span before it.
    pub previous_started_on: NaiveDate,
    /// The first day on which a record can have been made for the new span.
    pub prepared_from: NaiveDate,
}

impl SpanChange {
    /// The number of days before a span begins in which a record can have been made for it, unless a clause says otherwise.
    pub const USUAL_DAYS_BEFOREHAND: u8 = 28;
}

impl Timeline {
    /// The last change of each kind in the latest time in care.
    pub fn last_changes(&self) -> impl Iterator<Item = &SpanChange> {
        let since = self.times.last().map(|time| time.prepared_from);
        [Scope::Plan, Scope::Placement, Scope::LegalStatus]
            .into_iter()
            .filter_map(|of| self.changes.iter().rfind(|change| change.of == of))
            .filter(move |change| Some(change.on) >= since)
    }

    pub(super) fn change(
        &mut self,
        of: Scope,
        previous_started_on: NaiveDate,
        on: NaiveDate,
        is_sudden: bool,
    ) {
        let before = |days: Days| on.checked_sub_days(days).unwrap_or(on);
        let nearer = on - (on - previous_started_on) / 2;
        let prepared_from =
            if is_sudden { nearer.max(before(PREPARES_SUDDEN_MOVE)) } else { nearer };
        self.changes.push(SpanChange { of, on, previous_started_on, prepared_from });
        let scope = match of {
            Scope::Plan => Scope::PreparedPlan,
            Scope::Placement => Scope::PreparedPlacement,
            _ => Scope::PreparedLegalStatus,
        };
        let usual = before(Days::new(SpanChange::USUAL_DAYS_BEFOREHAND.into()));
        // A record from before a breakdown is more likely about the previous carers than the new ones.
        let keeps_from = if is_sudden { on } else { prepared_from.max(usual) };
        self.ends.push(End { of, on, scope, keeps_from });
    }
}
