//! Extends a timeline with events that its episodes do not show yet: an admission, a move or an end of care from a newer Annex A
//! list or from a user.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};

use super::moves::{Change, Home};
use super::{Timeline, is_well_after};
use crate::care::{Account, CodedValue, Placement, PlacementGroup, SettledFacts};
use crate::contract::fact;
use crate::scope::Scope;

/// A span that a list showed, and that had ended by the day of a later list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "span", rename_all = "snake_case", rename_all_fields = "camelCase")]
#[allow(missing_docs, reason = "the members are those of the timeline")]
pub enum EarlierSpan {
    TimeInCare { started_on: NaiveDate, ended_on: NaiveDate },
    Placement { started_on: NaiveDate, kind: Option<String>, is_long_term: bool },
    Plan { started_on: NaiveDate, ended_on: NaiveDate, option: String },
    NoPlan { ended_on: NaiveDate },
}

impl Timeline {
    /// Adds what the facts of all sources show after the episodes. `episodes_to` is the last day of the imported episodes. A date
    /// up to that day that differs from the episodes is a mistake, not a new event.
    #[must_use]
    pub fn with_facts(
        mut self,
        accounts: &[Account],
        facts: &SettledFacts,
        earlier: &[EarlierSpan],
        episodes_to: Option<NaiveDate>,
    ) -> Self {
        let sourced = |name: &str| facts.get(name).map(|fact| &fact.sourced);
        let as_of = self.as_of;
        let date = |name: &str| sourced(name)?.value.day().filter(|on| *on <= as_of);
        let last = self.times.last();
        let left_on = last.and_then(|time| time.ended_on);
        let last_episode = last.and_then(|time| time.episodes.last()).map(|it| it.started_on);
        let is_news = |on: &NaiveDate| match (last_episode, left_on) {
            (None, _) => true,
            (Some(started_on), Some(left_on)) => *on >= left_on && *on > started_on,
            (Some(started_on), None) => is_well_after(*on, started_on) && Some(*on) > episodes_to,
        };
        let is_kept_by_hand = self.in_care().is_some() && episodes_to.is_none();
        let latest_start = date(fact::BECAME_LOOKED_AFTER_ON).unwrap_or(as_of);
        for span in earlier.iter().filter(|_| !is_kept_by_hand) {
            if let EarlierSpan::TimeInCare { started_on, ended_on } = *span
                && is_news(&ended_on)
                && ended_on <= latest_start
            {
                if is_news(&started_on) {
                    self.admit(started_on, false);
                }
                self.see_leaving(ended_on);
            }
        }
        if let Some(left) = sourced(fact::LOOKED_AFTER).filter(|it| it.value == false) {
            self.see_leaving(left.known_on);
            return self;
        }
        let placed_on = date(fact::PLACEMENT_STARTED_ON).filter(is_news);
        match (date(fact::BECAME_LOOKED_AFTER_ON).filter(is_news), placed_on) {
            (Some(on), _) if !is_kept_by_hand => {
                self.admit(
                    on,
                    sourced(fact::BECAME_LOOKED_AFTER_ON).is_some_and(|it| it.may_be_earlier),
                );
            }
            (None, Some(on)) if self.times.is_empty() => self.admit(on, true),
            _ => {}
        }
        // An Annex A list can give the true first day of a time in care whose episodes begin later.
        if let [time] = self.times.as_mut_slice()
            && time.may_be_earlier
        {
            let starts =
                accounts.iter().filter_map(|it| it.facts.get(fact::BECAME_LOOKED_AFTER_ON));
            let exact = starts.filter(|it| !it.may_be_earlier).filter_map(|it| it.value.day());
            if let Some(on) = exact.filter(|on| *on <= time.started_on).max() {
                (time.started_on, time.may_be_earlier) = (on, false);
            }
        }
        let group = group_of(sourced(fact::PLACEMENT_TYPE).and_then(|it| it.value.as_code()));
        // The list of adoptions (Annex A list 10) still has the day of a placement after the placement has ended.
        let with_adopters = (accounts.iter())
            .filter_map(|it| it.facts.get(fact::PLACED_FOR_ADOPTION_ON)?.value.day())
            .filter(|on| is_news(on) && Some(*on) < placed_on)
            .max()
            .filter(|_| group.is_some_and(|group| group != PlacementGroup::Adoptive));
        let mut homes = BTreeMap::new();
        homes.extend(with_adopters.map(|on| (on, (Some(PlacementGroup::Adoptive), false))));
        for span in earlier {
            if let EarlierSpan::Placement { started_on, kind, is_long_term } = span {
                homes.insert(*started_on, (group_of(kind.as_deref()), *is_long_term));
            }
        }
        for (on, (group, is_long_term)) in homes.range(..placed_on.unwrap_or(as_of)) {
            self.see_move(Some(*on).filter(is_news), *group, *is_long_term);
        }
        if let Some(on) = date(fact::RETURNED_FROM_ADOPTERS_ON) {
            self.end(Scope::Placement, on, &[Scope::AdoptivePlacement]);
        }
        self.see_move(placed_on, group, sourced(fact::MATCHED).is_some_and(|it| it.value == true));
        let reviews =
            sourced(fact::REVIEWS).and_then(|it| it.value.as_list()).into_iter().flatten();
        self.add_reviews(reviews.filter_map(|review| Some(review.review()?.on)));
        self
    }

    fn see_leaving(&mut self, on: NaiveDate) {
        if let Some(time) = self.times.last_mut().filter(|time| time.ended_on.is_none()) {
            time.leave(on.min(self.as_of).max(time.started_on));
        }
    }

    fn see_move(
        &mut self,
        on: Option<NaiveDate>,
        group: Option<PlacementGroup>,
        is_long_term: bool,
    ) {
        let Some((time, started_on)) = self.in_care().zip(on) else { return };
        let change = if started_on > time.started_on { Change::Move } else { Change::None };
        if started_on >= time.started_on {
            self.place(Home { started_on, group, is_long_term, ..Home::default() }, change);
        }
    }
}

/// The group with this code of `placement_type`.
fn group_of(kind: Option<&str>) -> Option<PlacementGroup> {
    Placement::ALL.iter().map(|it| it.group()).find(|it| kind.is_some() && it.fact() == kind)
}
