//! A child who has short breaks and is otherwise at home.
//!
//! No clock of a permanence policy runs for such a child, so `looked_after` is no; reviews follow regulation 48 of the
//! Care Planning, Placement and Case Review (England) Regulations 2010, which [`crate::statute`] applies.
//! The statutory return never contains reviews of these children. Only reviews recorded elsewhere are known, and a
//! missing one means nothing.

use chrono::NaiveDate;

use super::{CareFacts, CareValue};
use crate::care::spells::{CareOnDay, Start};
use crate::care::state::{SERIES_ENDS_AFTER, is_between_breaks};
use crate::care::{CareHistory, Episode, LegalStatus};

pub(super) fn add(facts: &mut CareFacts, standing: &CareOnDay<'_>) {
    let CareOnDay { history, as_of, .. } = *standing;
    let left_care_on = standing.latest().and_then(|latest| latest.ended_on);
    let since_care = left_care_on.unwrap_or(NaiveDate::MIN)..=as_of;
    let counts = |it: &&Episode| it.is_short_break() && since_care.contains(&it.started_on);
    let mut breaks: Vec<&Episode> = history.episodes.iter().filter(counts).collect();
    breaks.sort_by_key(|episode| episode.started_on);
    let Some(latest) = breaks.last().copied() else {
        return;
    };
    let open = latest.ended_on.is_none_or(|end| end > as_of) && is_still_returned(history, latest);
    facts.set("looked_after", CareValue::Answer(false), open.then_some(&latest.source));
    for name in
        ["became_looked_after_on", "placement_type", "placement_started_on", "placement_order_on"]
    {
        facts.none(name);
    }
    if open {
        let status = CareValue::code("short_breaks");
        facts.set("legal_status", status, Some(&latest.source));
    }
    let is_running = open || is_between_breaks(history.date_of_birth, latest, as_of);
    let Some(first) = series(&breaks).filter(|_| is_running) else {
        return;
    };
    let years = &history.coverage.episodes;
    let covered = history.coverage.run_with(years, first.started_on);
    let before = first.started_on.checked_sub_months(SERIES_ENDS_AFTER);
    let start = Start {
        on: first.started_on,
        // An agreement records its own first day. If breaks are recorded one by one, an earlier break may be missing from the
        // returns.
        may_be_earlier: first.legal_status == Some(LegalStatus::ShortBreaksEach)
            && !covered.is_some_and(|run| before.is_some_and(|before| run.has(before))),
        shown_by: first,
    };
    facts.start("short_breaks_started_on", start);
    breaks.retain(|episode| episode.started_on >= first.started_on);
    if let Some(kind) = latest.placement.and_then(|it| it.group().fact()) {
        facts.set("short_break_placement_type", CareValue::code(kind), Some(&latest.source));
        facts.set_day("short_break_placed_on", latest.started_on, Some(&latest.source));
    }
    super::break_limits::add(facts, history, &breaks, as_of);
    let held = history.reviews.iter().rev();
    let mut held = held.filter(|review| review.held_on <= as_of);
    if let Some(review) = held.next().filter(|it| it.held_on >= first.started_on) {
        let on = CareValue::Day(review.held_on);
        facts.set("short_breaks_reviewed_on", on, Some(&review.source));
        // No source covers the days after this review.
        if review.held_on < as_of {
            facts.set_day("reviews_known_to", review.held_on, None);
        }
    }
}

/// The first break of the last series.
fn series<'a>(breaks: &[&'a Episode]) -> Option<&'a Episode> {
    let joins = |earlier: &Episode, next: NaiveDate| {
        let ends = earlier.ended_on.unwrap_or(next);
        let over = ends.checked_add_months(SERIES_ENDS_AFTER);
        over.is_none_or(|over| next <= over)
    };
    let mut latest_first = breaks.iter().rev().copied();
    let latest = latest_first.next()?;

    Some(latest_first.fold(latest, |first, earlier| match joins(earlier, first.started_on) {
        true => earlier,
        false => first,
    }))
}

/// Whether the latest returns still contain an open break. If they leave it out, it ended on an unrecorded day.
fn is_still_returned(history: &CareHistory, episode: &Episode) -> bool {
    let (None, Some(latest)) = (episode.ended_on, history.coverage.episodes.iter().max()) else {
        return true;
    };
    let seen = episode.source.years.last();
    seen.is_none_or(|seen| seen >= latest)
}
