//! Takes a timeline back to an earlier day, which is far cheaper than building it again from the records.

use chrono::NaiveDate;

use super::Timeline;
use crate::care::homes::group;
use crate::care::{Placement, PlacementGroup};

impl Timeline {
    /// Resets the times in care, placements, legal statuses and reviews to how they were on an earlier day. All plans are
    /// removed, because few sources have the plans of past years.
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
                // On that day, the placement with the same carers may have had another code.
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
