//! Finds the placements that were meant to be a child's permanent home and have broken down, for the weekly list and the warnings
//! of drift.

use chrono::{Months, NaiveDate};

use super::course::Course;
use super::progress::{BEFORE_COURT, INDEPENDENT_FROM};
use crate::Facts;
use crate::care::{Home, PlacementGroup, Status, Timeline};
use crate::contract::fact;

/// The longest time that the law allows between two reviews.
const NEXT_REVIEW: Months = Months::new(6);

/// The days of the present time in care on which the child lost a permanent home.
pub fn lost_homes(facts: &Facts, timeline: &Timeline, as_of: NaiveDate) -> Vec<NaiveDate> {
    Course { facts, timeline, as_of }.losses().collect()
}

impl Course<'_> {
    /// The placements of this time in care that were meant to last.
    pub(super) fn lasting_homes(&self) -> impl DoubleEndedIterator<Item = &Home> {
        self.homes().iter().filter(|home| is_meant_to_last(home))
    }

    /// The end of the last placement that was meant to last, also if the child moved on as planned.
    pub(super) fn home_lost_on(&self) -> Option<NaiveDate> {
        let ends = self.lasting_homes().filter_map(|home| home.ended_on);
        ends.chain(self.facts.date(fact::RETURNED_FROM_ADOPTERS_ON)).max()
    }

    /// The last day on which a placement that was meant to last ended, unless the move was a step towards permanence.
    pub(super) fn loss_on(&self) -> Option<NaiveDate> {
        self.losses().max()
    }

    fn losses(&self) -> impl Iterator<Item = NaiveDate> {
        let moves = self.homes().iter().zip(self.homes().iter().skip(1));
        let lost = moves.filter(|(left, next)| self.is_loss(left, next));
        lost.map(|(_, next)| next.started_on)
            .chain(self.facts.date(fact::RETURNED_FROM_ADOPTERS_ON))
    }

    /// The day of [`Self::loss_on`], until a review has followed it or that review is itself overdue.
    pub(super) fn unreviewed_loss_on(&self) -> Option<NaiveDate> {
        let reviewed_on = self.timeline.in_care()?.reviews.last().copied();
        self.loss_on().filter(|on| {
            reviewed_on < Some(*on) && on.checked_add_months(NEXT_REVIEW) >= Some(self.as_of)
        })
    }

    /// The first day with the present carers. Unlike the placement, it stays if they get another role, such as that of adopters.
    pub(super) fn with_carers_since(&self) -> Option<NaiveDate> {
        let placed_on = self.placed_on()?;
        Some(self.homes().last().map_or(placed_on, |it| it.started_on.min(placed_on)))
    }

    fn homes(&self) -> &[Home] {
        self.timeline.in_care().map_or(&[], |time| &time.placements)
    }

    fn is_loss(&self, left: &Home, next: &Home) -> bool {
        use PlacementGroup::{Adoptive, IndependentLiving, Parents, SupportedAccommodation};
        let on = next.started_on;
        let was_before_court = |status: &Status| {
            status.started_on < on
                && status.ended_on.is_none_or(|end| on <= end)
                && BEFORE_COURT.contains(&status.status.fact())
        };
        let statuses = self.timeline.in_care().map_or(&[][..], |it| &it.legal_statuses);
        // The present status may come from a list that is newer than the episodes.
        let is_before_court = match self.status_since() {
            Some(since) if since < on => self.has_status(&BEFORE_COURT),
            None if statuses.is_empty() => self.has_status(&BEFORE_COURT),
            _ => statuses.iter().any(was_before_court),
        };
        let is_step_forward = match next.group {
            Some(Adoptive | Parents) => left.group != Some(Adoptive),
            Some(IndependentLiving | SupportedAccommodation) => {
                self.age_on(on) >= Some(INDEPENDENT_FROM)
            }
            _ => false,
        };
        // In an Annex A list, a return from a holiday or a hospital looks like a move, and so can a new placement code.
        let may_be_same = next.code.is_none()
            && left.is_long_term == next.is_long_term
            && (left.is_long_term || left.group == next.group);
        is_meant_to_last(left)
            && !is_before_court
            && (next.follows_breakdown || !(is_step_forward || may_be_same))
    }
}

fn is_meant_to_last(home: &Home) -> bool {
    home.is_long_term
        || matches!(home.group, Some(PlacementGroup::Adoptive | PlacementGroup::Parents))
}
