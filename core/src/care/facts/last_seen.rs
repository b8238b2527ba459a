//! A child who is missing from the latest data, although no record says that the child left care.
//!
//! Such a child stays as last recorded. Later returns say nothing about the child, so a missing review means nothing.

use std::borrow::Cow;

use chrono::NaiveDate;

use crate::care::state::CleanedHistory;
use crate::care::{CareHistory, Episode};

/// The history as the rules should read it, cut off after the last data that has the child, and the last day of that data. A
/// history that staff keep by hand has no last day.
pub(in crate::care) fn known(
    history: &CareHistory,
    as_of: NaiveDate,
) -> (Cow<'_, CareHistory>, Option<NaiveDate>) {
    let mut history = CleanedHistory::of(history, as_of).history;
    let begun = history.episodes.iter().enumerate().filter(|(_, it)| it.started_on <= as_of);
    let latest = begun.max_by_key(|(_, episode)| episode.started_on);
    let lost = latest.and_then(|(at, episode)| Some((at, lost_after(&history, episode, as_of)?)));
    let Some((at, last)) = lost else {
        let covered = history.coverage.last_run(&history.coverage.episodes, NaiveDate::MAX);
        return (history, covered.map(|run| run.to));
    };
    let known = history.to_mut();
    known.coverage.end_on(last);
    if let Some(episode) = known.episodes.get_mut(at) {
        (episode.ended_on, episode.end) = (None, None);
    }
    (history, Some(last))
}

/// The last day on which the child is known, if later data does not continue their latest episode.
fn lost_after(history: &CareHistory, latest: &Episode, as_of: NaiveDate) -> Option<NaiveDate> {
    if latest.is_short_break() {
        return None;
    }
    if let Some(ended_on) = latest.ended_on {
        return (ended_on <= as_of && !latest.ends_care()).then_some(ended_on);
    }
    let seen = *latest.source.years.last()?;
    let is_left_out = history.coverage.episodes.iter().any(|year| *year > seen);
    is_left_out.then(|| history.coverage.known_to(seen))
}
