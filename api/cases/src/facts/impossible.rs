//! Keeps care events with impossible dates out of a child's facts. Imports and syncs store such events, because
//! refusing them could lose a child.
//!
//! A plan that was stored before its own date was only intended. It would hide a delay once that date has passed, so
//! it counts only after its record changes again. An episode that began before the birth still keeps the child in
//! care, from the first day that another record shows.

use chrono::{Days, NaiveDate};
use itertools::Itertools as _;
use permanence_core::care::{Doubt, Timeline};
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_service::fact_sheet::local_day;

use super::child::Child;
use super::record::ListedFacts;
use crate::care_history::history::{EPISODE, PLACED_FOR_ADOPTION, REVIEW};
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;
use crate::care_history::repeats::{START, is_admission};
use crate::care_history::values::MATCHED_ON;

/// If care begins at most this long before the birth, it counts from the birth: one of the two dates is an estimate.
const AT_BIRTH: Days = Days::new(31);

impl Child {
    /// Moves each event with an impossible date to [`Child::impossible`], and leaves its usable part in `events`.
    pub(super) fn set_impossible_days_aside(&mut self) {
        let born = self.case.date_of_birth.filter(|born| self.has_one_day_before(*born));
        let is_early = |event: &CareEvent| {
            event.kind == EPISODE && event.started_on.is_some() && event.started_on < born
        };
        let is_impossible = |event: &mut CareEvent| {
            event.source_key.is_some() && (is_early(event) || is_plan_ahead(event, NaiveDate::MIN))
        };
        let impossible: Vec<CareEvent> = self.events.extract_if(.., is_impossible).collect();
        if impossible.is_empty() {
            return;
        }
        let rest = impossible.iter().filter_map(|event| match born.filter(|_| is_early(event)) {
            Some(born) => Some(with_first_certain_day(event, born, &self.events)),
            None => without_match(event),
        });
        let rest: Vec<CareEvent> = rest.collect();
        self.events.extend(rest);
        self.events.sort_by_key(|event| event.id);
        self.impossible.extend(impossible);
    }

    /// Whether exactly one date of an episode or review is before the birth. If several are, the date of birth is more
    /// likely to be wrong.
    fn has_one_day_before(&self, born: NaiveDate) -> bool {
        let of_care = self.events.iter().filter(|it| [EPISODE, REVIEW].contains(&it.kind.as_str()));
        let days = of_care.flat_map(|it| [it.started_on, it.ended_on]).flatten();
        days.filter(|on| *on < born).all_equal_value().is_ok()
    }

    /// The doubts that impossible dates cause for a child who may be in care.
    pub(super) fn doubts_of_impossible_dates(
        &self,
        timeline: &Timeline,
        as_of: NaiveDate,
    ) -> Vec<Doubt> {
        let is_early = timeline.in_care().is_some_and(|time| {
            let mut episodes = self.impossible.iter().filter(|it| it.kind == EPISODE);
            Some(time.started_on) < self.case.date_of_birth
                || episodes.any(|it| it.ended_on.is_none_or(|on| on >= time.started_on))
        });
        let is_ahead = self.impossible.iter().any(|it| it.kind != EPISODE)
            || self.events.iter().any(|it| is_plan_ahead(it, as_of))
            || self.listed.iter().any(|it| has_plan_ahead(it, as_of));
        let all = [(is_early, Doubt::CareBeforeBirth), (is_ahead, Doubt::PlanInFuture)];
        all.into_iter().filter_map(|(applies, doubt)| applies.then_some(doubt)).collect()
    }
}

/// Whether a plan, an adoption decision or its match is dated after `as_of`, and after the day on which it was last
/// stored.
pub fn is_plan_ahead(event: &CareEvent, as_of: NaiveDate) -> bool {
    let kinds = [CareEventKind::PermanencePlan.as_str(), PLACED_FOR_ADOPTION];
    event.withdrawn_on.is_none()
        && kinds.contains(&event.kind.as_str())
        && event.started_on.max(event.details.get(MATCHED_ON).and_then(day))
            > Some(as_of.max(local_day(event.updated_at)))
}

/// Whether an imported list has a plan, decision or match with a future date. Each extract sends the row again, so it
/// counts once that date has come.
fn has_plan_ahead(list: &ListedFacts, as_of: NaiveDate) -> bool {
    let names = [fact::HAS_PERMANENCE_PLAN, fact::SHOBPA_DECISION_ON, fact::MATCHED_ON];
    let today = as_of.max(list.known_on).max(local_day(list.recorded_at));
    let mut ahead = list.facts.iter().filter(|it| it.holds_from > Some(today));
    ahead.any(|it| names.contains(&it.name.as_ref()) && (it.value == true || it.value.is_string()))
}

/// The decision for adoption without its match, if only the match has a future date.
fn without_match(event: &CareEvent) -> Option<CareEvent> {
    let mut decision = event.clone();
    decision.details.as_object_mut()?.shift_remove(MATCHED_ON);
    (!is_plan_ahead(&decision, NaiveDate::MIN)).then_some(decision)
}

/// Repairs an episode that begins before the birth: it then begins on the first day on which it had certainly begun.
/// If that day is a guess, the reason for its start is removed, which marks the time in care as possibly longer.
fn with_first_certain_day(episode: &CareEvent, born: NaiveDate, others: &[CareEvent]) -> CareEvent {
    let from = |day: NaiveDate| CareEvent { started_on: Some(day), ..episode.clone() };
    if episode.started_on >= born.checked_sub_days(AT_BIRTH) {
        return from(born);
    }
    let earlier = others.iter().filter(|other| {
        other.kind == EPISODE
            && other.source == episode.source
            && episode.ended_on.is_none_or(|end| other.started_on < Some(end))
    });
    let previous_end = earlier.filter_map(|it| it.ended_on).max();
    if let Some(day) = previous_end.filter(|_| !is_admission(episode)) {
        return from(day.min(episode.ended_on.unwrap_or(day)));
    }
    let reviews = others.iter().filter(|it| it.kind == REVIEW).filter_map(|it| it.started_on);
    let signs = reviews.filter(|on| Some(*on) > previous_end).chain(episode.ended_on);
    let mut known = from(signs.fold(episode.first_seen_on(), NaiveDate::min).max(born));
    if let Some(details) = known.details.as_object_mut() {
        details.shift_remove(START);
    }
    known
}
