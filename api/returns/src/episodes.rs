//! Compares a child's episodes in two extracts: what is a correction, and what is only a missing row or value.

use chrono::NaiveDate;
use permanence_core::care::{EndReason, Episode, EpisodeStart};

/// The day on which the row says that the child left care. Only `core` decides whether that is so.
pub(super) fn left_care_on(episode: &Episode) -> Option<NaiveDate> {
    episode.ended_on.filter(|_| episode.end.is_some_and(EndReason::ends_care))
}

/// Copies from an earlier version of the episode the required values that could not be read.
pub(super) fn fill(episode: &mut Episode, earlier: &Episode) {
    if episode.started_on != earlier.started_on && !has_same_id(episode, earlier) {
        return;
    }
    episode.start = episode.start.or(earlier.start);
    episode.legal_status = episode.legal_status.or(earlier.legal_status);
    if episode.placement.is_none() {
        episode.placement = earlier.placement;
        episode.provider = episode.provider.or(earlier.provider);
    }
    if episode.ended_on == earlier.ended_on {
        episode.end = episode.end.or(earlier.end);
    }
}

/// Whether the new episodes end too early: the stored ones show where the child is now, and the new ones do not reach that far.
pub(super) fn breaks_off(stored: &[Episode], new: &[Episode], has_refused_row: bool) -> bool {
    let (Some(old), Some(last)) = (stored.last(), new.last()) else {
        return false;
    };
    if lacks_start(old, new) {
        return true;
    }
    if last.ended_on.is_none() || last.source.years.last() < old.source.years.last() {
        return false;
    }
    match left_care_on(last) {
        None => old.ended_on.is_none() || left_care_on(old).is_some(),
        // The row that is missing or refused may be the child's return to care.
        Some(left) => {
            let mut earlier = stored.iter().rev().skip(1);
            (has_refused_row && old.ended_on.is_none())
                || (old.started_on >= left && earlier.any(|it| left_care_on(it) == Some(left)))
        }
    }
}

/// Whether the episode has been open since an earlier year, and the new return of its last year begins after 1 April.
fn lacks_start(old: &Episode, new: &[Episode]) -> bool {
    let [_, .., year] = old.source.years[..] else { return false };
    let first = new.iter().find(|episode| episode.source.years.contains(&year));
    // Having two years is not enough evidence: an extract of early April may have been read as the return of the year before.
    let was_open = old.ended_on.is_none() && old.started_on <= year.first_day();
    was_open && first.is_some_and(|first| first.started_on > year.first_day())
}

/// Whether an episode takes the place of one that the files no longer contain.
pub(super) fn replaces(new: &Episode, old: &Episode) -> bool {
    let has = |episode: &Episode, day| {
        episode.started_on <= day && episode.ended_on.is_none_or(|end| day < end)
    };
    new.started_on == old.started_on
        || has_same_id(new, old)
        || has(new, old.started_on)
        || (has(old, new.started_on) && (old.ended_on.is_some() || is_alike(new, old)))
}

fn has_same_id(new: &Episode, old: &Episode) -> bool {
    new.source.id.is_some() && new.source.id == old.source.id
}

fn is_alike(new: &Episode, old: &Episode) -> bool {
    new.start == Some(EpisodeStart::StartedCare)
        || (new.start, new.legal_status, new.placement, &new.provision, &new.home)
            == (old.start, old.legal_status, old.placement, &old.provision, &old.home)
}

/// Removes episodes that were open at the end of a year, and that a later return has with another first day.
pub(super) fn drop_corrected(episodes: &mut Vec<Episode>) {
    let is_corrected = |old: &&Episode| {
        let Some(year) = old.source.years.last() else { return false };
        let mut later = episodes.iter().filter(|new| new.source.years.first() > Some(year));
        old.ended_on.is_none_or(|end| end > year.last_day())
            && later.any(|new| new.started_on <= year.last_day() && replaces(new, old))
    };
    let gone: Vec<NaiveDate> =
        episodes.iter().filter(is_corrected).map(|old| old.started_on).collect();
    episodes.retain(|episode| !gone.contains(&episode.started_on));
}
