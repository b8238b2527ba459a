//! Takes a timeline back to an earlier day, which is far cheaper than building it again from the records.

use chrono::NaiveDate;

use super::Timeline;
use crate::care::homes::group;
use crate::care::{Placement, PlacementGroup};

impl Timeline {
    /// Leaves the times in care, placements, legal statuses and reviews as they were on a day that is not later than its own.
    /// All plans go, because few sources have those of past years.
    pub(crate) fn rewind(&mut self, day: NaiveDate) {
        let mut times = std::mem::take(&mut self.times);
        times.retain(|time| time.started_on <= day);
        times.iter_mut().for_each(|time| time.plans.clear());
        if let Some(time) = times.last_mut().filter(|it| it.ended_on.is_none_or(|on| on > day)) {
            (time.ended_on, time.end) = (None, None);
            time.episodes.retain(|it| it.started_on <= day);
            time.reviews.retain(|on| *on <= day);
            time.legal_statuses.retain(|it| it.started_on <= day);
            time.legal_statuses.last_mut().into_iter().for_each(|it| it.ended_on = None);
            time.placements.retain(|it| it.started_on <= day);
            if let Some(home) = time.placements.last_mut() {
                home.ended_on = None;
                // The same carers may have had another code then.
                let coded = time.episodes.iter().filter(|it| it.started_on >= home.started_on);
                let mut coded = coded.filter(|it| group(it) != Some(PlacementGroup::Temporary));
                if let Some(code) = coded.next_back().and_then(|it| it.placement) {
                    (home.code, home.group) = (Some(code), Some(Placement::group(code)));
                    home.is_long_term = code.is_long_term_fostering() == Some(true);
                }
            }
        }
        *self = Self { times, date_of_birth: self.date_of_birth, as_of: day, ..Self::default() };
    }
}
