//! Removes duplicate care events when a child is loaded. The same event can arrive from a return, a sync and a user,
//! and a review that is stored twice must not be taken for the next review.

use std::cmp::Reverse;
use std::collections::HashSet;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::care::{CodedValue as _, CollectionYear, EndReason, EpisodeStart, FactSource};
use permanence_service::fact_sheet::local_day;
use serde_json::Value;

use super::history::{EPISODE, KINDS, PLACED_FOR_ADOPTION, REVIEW};
use super::record::CareEvent;
use crate::imported::Imported;

/// The kinds of event that a child cannot have twice on one day.
const ONCE_A_DAY: [&str; 4] = [EPISODE, REVIEW, PLACED_FOR_ADOPTION, "planning_meeting"];

pub(crate) const START: &str = "start";

/// Events from two sources count as the same event if their dates are at most this many days apart.
const SAME_WITHIN_DAYS: i64 = 7;

/// Whether `event` is the same as another source's event with this kind, day and details.
pub fn is_near(event: &CareEvent, kind: &str, day: Option<NaiveDate>, details: &Value) -> bool {
    let days = event.started_on.zip(day);
    let is_same = |name: &str| event.details.get(name) == details.get(name);
    event.kind == kind
        && ONCE_A_DAY.contains(&kind)
        && days.is_some_and(|(one, two)| (one - two).num_days().abs() <= SAME_WITHIN_DAYS)
        && is_same(START)
        // Care does not begin twice in a week.
        && (is_admission(event) || (is_same("legalStatus") && is_same("placement")))
}

/// Whether `event` is a user's open episode that began during an imported or synced episode which has since ended.
pub fn is_outdated(event: &CareEvent, all: &[CareEvent]) -> bool {
    let has_ended_it = |other: &CareEvent| {
        other.kind == EPISODE
            && other.source_key.is_some()
            && other.withdrawn_on.is_none()
            && other.started_on <= event.started_on
            && other.ended_on > event.started_on
            && !takes_back_end(event, other)
    };
    event.kind == EPISODE
        && event.source_key.is_none()
        && event.ended_on.is_none()
        && !is_admission(event)
        && all.iter().any(has_ended_it)
}

/// Whether the `open` episode revokes the end of care in `ended`. It does if both have the same source, or if a user
/// entered it after that end was last sent.
fn takes_back_end(open: &CareEvent, ended: &CareEvent) -> bool {
    let is_entered_later = open.created_at > ended.updated_at
        || (open.created_at == ended.updated_at && ended.version == 1 && open.id > ended.id);
    let is_same_source =
        origin(open) == origin(ended) || (open.source_key.is_none() && ended.source_key.is_none());
    open.kind == EPISODE
        && open.ended_on.is_none()
        && ended.ended_on.is_some()
        && !is_change(ended)
        && (is_same_source || (open.source_key.is_none() && is_entered_later))
}

/// Whether an import or a sync sent the event, and the name of its source.
fn origin(event: &CareEvent) -> (bool, &str) {
    (event.source_key.is_some(), &event.source)
}

/// Whether an episode had ended when another began, as before a return to care within days.
fn is_over(episode: &CareEvent, other: &CareEvent) -> bool {
    episode.ended_on.is_some() && episode.ended_on <= other.started_on
}

pub(crate) fn is_admission(event: &CareEvent) -> bool {
    event.details.get(START).is_some_and(|start| start == EpisodeStart::StartedCare.code())
}

/// The first day from which a system sends the child's episodes with `syncCases`.
pub(crate) fn synced_from(events: &[CareEvent], imported: &Imported) -> Option<NaiveDate> {
    let episodes = events.iter().filter(|it| it.kind == EPISODE && is_synced(it, imported));
    episodes.filter_map(|episode| episode.started_on).min()
}

/// The day on which the statutory return shows the child back in care, after the last of the `own` episodes has ended.
pub fn later_admission<'a>(
    own: impl IntoIterator<Item = &'a CareEvent>,
    all: &[CareEvent],
) -> Option<NaiveDate> {
    let counts = |it: &&CareEvent| it.kind == EPISODE && it.withdrawn_on.is_none();
    let last =
        own.into_iter().filter(counts).max_by_key(|it| it.ended_on.unwrap_or(NaiveDate::MAX))?;
    let returned =
        all.iter().filter(counts).filter(|it| FactSource::of(&it.source) == FactSource::Ssda903);
    let later = returned
        .filter(|it| is_admission(it) && is_over(last, it) && last.started_on < it.started_on);
    later.filter_map(|it| it.started_on).min()
}

/// Whether a newer statutory return still has an episode `open`, although a user has entered a copy that `ended` care.
fn outlasts(open: &CareEvent, ended: &CareEvent, returned_to: Option<NaiveDate>) -> bool {
    let known_on = ended.ended_on.map(|on| on.max(local_day(ended.updated_at)));
    open.kind == EPISODE
        && open.ended_on.is_none()
        && ended.source_key.is_none()
        && !is_change(ended)
        && returned_to
            .zip(known_on)
            .is_some_and(|(to, on)| to > on && open.is_in_return_of(CollectionYear::holding(to)))
}

fn is_change(episode: &CareEvent) -> bool {
    episode.details.get("end").is_some_and(|it| it == EndReason::NextEpisode.code())
}

/// Removes duplicates among the events of the statutory return and the API, which form one history.
///
/// If a system syncs the history, the return and any stopped sync count only for the time before the sync's first
/// episode, and the return also for a later time in care. `returned_to` is the last day of the return.
pub(crate) fn drop_repeats(
    events: &mut Vec<CareEvent>,
    imported: &Imported,
    returned_to: Option<NaiveDate>,
) {
    if events.iter().all(|event| FactSource::of(&event.source) != FactSource::Api) {
        return;
    }
    if let Some(from) = synced_from(events, imported) {
        let back_on = later_admission(events.iter().filter(|it| is_synced(it, imported)), events);
        events.retain(|event| {
            let is_replaced = match event.kind.as_str() {
                EPISODE => event.ended_on.is_none_or(|end| end > from),
                kind => event.started_on >= Some(from) && imported.is_complete(kind),
            };
            let is_later = back_on.is_some() && event.started_on >= back_on;
            let is_older = (FactSource::of(&event.source) == FactSource::Ssda903 && !is_later)
                || (imported.has_stopped(event) && !is_synced(event, imported));
            !(is_replaced && is_older)
        });
    }
    let is_compared = |event: &&CareEvent| {
        ONCE_A_DAY.contains(&event.kind.as_str())
            && !imported.is_overtaken(event)
            && matches!(FactSource::of(&event.source), FactSource::Api | FactSource::Ssda903)
    };
    let ranked = events.iter().filter(is_compared).sorted_by_cached_key(|event| {
        let has_ended = event.ended_on.is_some();
        let is_recorded = FactSource::of(&event.source) == FactSource::Api;
        Reverse((is_synced(event, imported), has_ended, is_recorded, event.id))
    });
    let (mut kept, mut repeats) = (Vec::<&CareEvent>::new(), HashSet::new());
    for event in ranked {
        // An episode that ends on its first day can be followed by another one of that day.
        let day = |it: &CareEvent| (it.started_on, it.started_on == it.ended_on);
        let is_repeated = |first: &&CareEvent| {
            if takes_back_end(event, first) || outlasts(event, first, returned_to) {
                return false;
            }
            let is_other_source = origin(first) != origin(event);
            let is_next = first.kind == EPISODE && (is_over(first, event) || is_over(event, first));
            day(first) == day(event)
                || (is_other_source
                    && !is_next
                    && is_near(first, &event.kind, event.started_on, &event.details))
        };
        let mut of_kind = kept.iter().filter(|it| it.kind == event.kind);
        match of_kind.any(is_repeated) || is_outdated(event, events) {
            true => _ = repeats.insert(event.id),
            false => kept.push(event),
        }
    }
    events.retain(|event| !repeats.contains(&event.id));
}

/// Merges the events of several histories without duplicates. A history with a higher `rank` adds only earlier
/// episodes, and the events that the others lack.
pub(crate) fn once_each<R: Ord>(
    events: &[CareEvent],
    rank: impl Fn(&CareEvent) -> R,
) -> Vec<&CareEvent> {
    let ranked = events.iter().sorted_by_cached_key(|it| (rank(it), FactSource::of(&it.source)));
    let mut kept: Vec<&CareEvent> = Vec::new();
    for event in ranked {
        let is_repeated = |first: &&CareEvent| {
            let is_ahead = rank(first) < rank(event);
            if event.kind == EPISODE {
                let days = first.started_on.zip(event.started_on);
                return is_ahead
                    && days.is_some_and(|it| (it.0 - it.1).num_days() <= SAME_WITHIN_DAYS);
            }
            let is_same = first.started_on == event.started_on
                && first.details.get("option") == event.details.get("option");
            (is_same && first.source != event.source && KINDS.contains(&event.kind.as_str()))
                || (is_ahead && is_near(first, &event.kind, event.started_on, &event.details))
        };
        if !kept.iter().filter(|it| it.kind == event.kind).any(is_repeated) {
            kept.push(event);
        }
    }
    kept
}

fn is_synced(event: &CareEvent, imported: &Imported) -> bool {
    imported.running_syncs().any(|(system, _)| event.id_in(system).is_some())
}

impl Imported {
    /// Whether an event is an episode or review from a sync that has stopped and been replaced by another source.
    pub fn is_overtaken(&self, event: &CareEvent) -> bool {
        [EPISODE, REVIEW].contains(&event.kind.as_str())
            && self.has_stopped(event)
            && !is_synced(event, self)
    }

    pub(crate) fn has_stopped(&self, event: &CareEvent) -> bool {
        self.synced.iter().any(|(system, it)| it.has_stopped && event.id_in(system).is_some())
    }
}
