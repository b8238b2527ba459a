//! What the tracker and the warnings read from a child's facts and timeline.

use chrono::NaiveDate;

use super::timescale;
use crate::Facts;
use crate::care::{
    LegalStatus, Placement, PlacementGroup, PlanEntry, PlanSource, Timeline, is_adoption_option,
};
use crate::contract::fact;

pub(super) const LEGAL_STATUS: &str = "legal_status";

/// The present time in care. Facts come first, because a user can correct them by name.
#[derive(Clone, Copy)]
pub(super) struct Course<'a> {
    pub(super) facts: &'a Facts,
    pub(super) timeline: &'a Timeline,
    pub(super) as_of: NaiveDate,
}

impl Course<'_> {
    pub(super) fn is_in_care(&self) -> bool {
        let has_status = self.facts.code(LEGAL_STATUS).is_some() && !self.has_status(&["plo"]);
        let is_shown = has_status || self.in_care_since().is_some();
        self.facts.boolean(fact::LOOKED_AFTER).unwrap_or(is_shown)
            && !self.has_status(&["short_breaks"])
    }

    pub(super) fn age(&self) -> Option<u32> {
        self.as_of.years_since(self.facts.date(fact::DATE_OF_BIRTH)?)
    }

    pub(super) fn has_status(&self, statuses: &[&str]) -> bool {
        self.is_among(LEGAL_STATUS, statuses)
    }

    pub(super) fn lives_in(&self, placements: &[&str]) -> bool {
        self.is_among(fact::PLACEMENT_TYPE, placements)
    }

    pub(super) fn plans(&self, options: &[&str]) -> bool {
        self.is_among(fact::OPTION, options)
    }

    fn is_among(&self, name: &str, codes: &[&str]) -> bool {
        self.facts.code(name).is_some_and(|code| codes.contains(&code.as_str()))
    }

    pub(super) fn has_placement_order(&self) -> bool {
        self.has_status(&["placement_order", "freeing_order"])
    }

    pub(super) fn has_plan(&self) -> Option<bool> {
        let option = self.facts.code(fact::OPTION).map(|_| true);
        option.or(self.facts.boolean(fact::HAS_PERMANENCE_PLAN))
    }

    /// A placement order implies that plan, until a record names another or ends it.
    pub(super) fn is_for_adoption(&self) -> bool {
        if let Some(option) = self.facts.code(fact::OPTION) {
            return is_adoption_option(option.as_str());
        }
        let has_ended = self.facts.boolean("shobpa_decision") == Some(false)
            || self.timeline.plans().iter().any(|plan| plan.ended_on.is_some());
        self.lives_in(&["adoptive_placement"]) || (self.has_placement_order() && !has_ended)
    }

    pub(super) fn in_care_since(&self) -> Option<NaiveDate> {
        let on_record = self.timeline.in_care().map(|time| time.started_on);
        self.facts.date(fact::BECAME_LOOKED_AFTER_ON).or(on_record)
    }

    /// Whether only lists show the child. They have no earlier placements, so a wait may be shorter than it seems.
    pub(super) fn is_only_listed(&self) -> bool {
        self.timeline.in_care().is_none_or(|time| time.episodes.is_empty())
    }

    /// The first day of the legal status; for an interim order, of the proceedings. A list alone dates only these two orders.
    pub(super) fn status_since(&self) -> Option<NaiveDate> {
        let ordered_on = if self.has_placement_order() {
            self.facts.date(fact::PLACEMENT_ORDER_ON)
        } else if self.has_status(&["interim_care_order"]) {
            let days = ["proceedings_issued_on", "interim_care_order_on"];
            days.iter().filter_map(|name| self.facts.date(name)).min()
        } else {
            None
        };
        let last = self.timeline.in_care().and_then(|time| time.legal_statuses.last());
        let last = last.filter(|it| self.has_status(&[it.status.fact()]));
        ordered_on.or(last.map(|it| it.started_on)).or(self.in_care_since())
    }

    pub(super) fn proceedings_ended_on(&self) -> Option<NaiveDate> {
        let mut statuses = self.timeline.in_care()?.legal_statuses.iter();
        statuses.rfind(|it| it.status == LegalStatus::InterimCareOrder)?.ended_on
    }

    /// The day on which the plan was chosen or given up. A list shows it only if an earlier list had another plan.
    pub(super) fn planned_on(&self) -> Option<NaiveDate> {
        let is_listed = |entry: &PlanEntry| entry.source == PlanSource::Undated;
        let (last, earlier) = self.timeline.plans().split_last()?;
        if last.ended_on.is_some() || !last.entries.first().is_some_and(is_listed) {
            return last.ended_on.or(Some(last.started_on));
        }
        let before = earlier.last()?;
        let was_listed = before.entries.last().is_some_and(is_listed);
        before.ended_on.filter(|on| was_listed || *on < last.started_on)
    }

    /// The day that the plan sets for itself.
    pub(super) fn plan_due_on(&self) -> Option<NaiveDate> {
        let plan = self.timeline.plan()?.event()?;
        timescale::last_day(plan.details.get("timescale")?.as_str()?, plan.on)
    }

    /// The end of the last placement that was meant to last.
    pub(super) fn home_lost_on(&self) -> Option<NaiveDate> {
        let homes = self.timeline.in_care().into_iter().flat_map(|time| &time.placements);
        let permanent = homes.filter(|home| {
            home.is_long_term
                || matches!(home.group, Some(PlacementGroup::Adoptive | PlacementGroup::Parents))
        });
        let ends = permanent.filter_map(|home| home.ended_on);
        ends.chain(self.facts.date(fact::RETURNED_FROM_ADOPTERS_ON)).max()
    }

    /// The first of the latest episodes that are coded as long-term.
    pub(super) fn long_term_since(&self) -> Option<NaiveDate> {
        let episodes = self.timeline.in_care()?.episodes.iter().rev();
        let coded = episodes.filter_map(|it| {
            Some((it.started_on, it.placement.and_then(Placement::is_long_term_fostering)?))
        });
        coded.take_while(|(_, is_long_term)| *is_long_term).last().map(|(day, _)| day)
    }

    /// The days on which the child moved to another carer.
    pub(super) fn moves(&self) -> impl Iterator<Item = NaiveDate> {
        let homes = self.timeline.in_care().into_iter().flat_map(|time| &time.placements);
        homes.skip(1).map(|home| home.started_on)
    }

    /// Whether what the records show from this day may have begun before they do.
    pub(super) fn may_be_earlier(&self, day: NaiveDate) -> bool {
        self.timeline.in_care().is_some_and(|time| {
            let first = time.episodes.first().map_or(time.started_on, |it| it.started_on);
            day == first && (time.may_be_earlier || time.started_on < first)
        })
    }
}
