//! Decides whether a child is in care, and finds the contradictions ("doubts") in the child's records.
//!
//! This file collects the evidence from the sources and the case; [`Evidence::state`] in `core` weighs it.

use chrono::{Months, NaiveDate};
use itertools::Itertools as _;
use permanence_core::Facts;
use permanence_core::care::{
    CareState, CareValue, CollectionYear, Doubt, Evidence, FactSource, Involvement, Timeline,
};
use permanence_core::contract::fact;
use permanence_core::contract::record::day;

use super::child::Child;
use super::complete::Source;
use super::record::ListedFacts;
use super::sheet::Sheet;
use super::user_facts::entered_on;
use crate::care_history::history::{PLACED_FOR_ADOPTION, REVIEW};
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;
use crate::imported::{IMPORT_UNDONE, confirmation, confirmed_end, is_imported};
use crate::merged::merged_into;

/// An imported record that is older than this is history, and casts no doubt on an end of care.
const HISTORY_AFTER: Months = Months::new(12);

impl Sheet<'_> {
    /// Whether the child is in care on the day of the sheet.
    pub fn care(&self, today: NaiveDate) -> CareState {
        self.care_with(&self.facts(), today)
    }

    /// Whether the child is in care, for a caller that has already computed this sheet's `facts`.
    pub fn care_with(&self, facts: &Facts, today: NaiveDate) -> CareState {
        let Child { case, details, events, impossible, listed, .. } = self.child;
        if merged_into(case).is_some() || case.closed_reason.as_deref() == Some(IMPORT_UNDONE) {
            return CareState::NoRecord;
        }
        // Unreadable details may hold the only sign that the child is still in care.
        if self.child.has_damaged_details {
            return CareState::InDoubt(Doubt::InCareElsewhere);
        }
        let mut evidence = Evidence::default();
        evidence.sources.clone_from(&self.states);
        let dropped_after = case.closed_on.and(details.imported.closed_as_absent);
        for source in evidence.sources.iter_mut().filter(|it| it.is_delivered) {
            source.is_superseded |= Some(source.known_on) <= dropped_after;
        }
        evidence.records = records_of_care(events.iter().chain(impossible), listed, self.as_of);
        evidence.refused_to = details.imported.refused_to();
        let is_from_files = evidence.by_sources().1.is_some_and(|it| !it.is_own);
        let has_breaks = self.history.episodes.last().is_some_and(|it| it.is_short_break());
        evidence.is_closed_by_source = !has_breaks
            && (details.imported.has_synced_episodes() || (is_imported(case) && is_from_files));
        evidence.date_of_birth = case.date_of_birth;
        evidence.closed_on = case.closed_on;
        evidence.reopened_on = details.reopened.map(|it| it.on);
        let stated = self.user_facts_in_force().find(|it| it.name == fact::LOOKED_AFTER);
        evidence.stated = stated.and_then(|it| Some((it.value.as_bool()?, entered_on(it))));
        evidence.stated_start = self.day(fact::BECAME_LOOKED_AFTER_ON);
        evidence.in_facts = Some(Involvement::of(facts, self.as_of));
        if let Some((confirmation, left_on)) = confirmed_end(case, details)
            && self.is_covered_by(confirmation)
        {
            evidence.confirm_end(left_on);
        }
        evidence.state(self.as_of, today)
    }

    /// All contradictions in the records of a child whose state is `care`, apart from those that a manager has confirmed. A child who has left has none.
    pub fn doubts(&self, care: CareState) -> Vec<Doubt> {
        let mut doubts: Vec<Doubt> = care.doubt().into_iter().collect();
        if care.may_be_in_care() {
            let mut found = doubts_of_records(&self.timeline, &self.child.events);
            found.retain(|it| {
                !confirmation(&self.child.details, *it).is_some_and(|it| self.is_covered_by(it))
            });
            doubts.extend(found);
            doubts.extend(self.lacks_decision_for_adoption().then_some(Doubt::AdoptionNotDecided));
            doubts.extend(self.has_outdated_episode().then_some(Doubt::EpisodeOutOfDate));
            doubts.extend(self.child.doubts_of_impossible_dates(&self.timeline, self.as_of));
        }
        doubts
    }

    /// Whether another table of an SSD extract shows a change that the open episode lacks. Only a later extract can
    /// clear this, so it applies only while the extracts are the current source.
    fn has_outdated_episode(&self) -> bool {
        self.complete.is_fed
            && self.complete.episodes.source == Source::Files
            && self.child.imported().ahead_of_episode.values().any(|since| *since <= self.as_of)
    }

    /// Whether the child is placed with adopters although no record shows a plan, decision or order for adoption. Such
    /// a placement ends the duty to plan, so a mistyped placement code must be reported.
    fn lacks_decision_for_adoption(&self) -> bool {
        let is = |name: &str, codes: &[&str]| {
            self.value(name).and_then(CareValue::as_code).is_some_and(|it| codes.contains(&it))
        };
        let days = [fact::SHOBPA_DECISION_ON, fact::MATCHED_ON, "adoption_consent_on"];
        is(fact::PLACEMENT_TYPE, &["adoptive_placement"])
            && self.value("legal_status").and_then(CareValue::as_code).is_some()
            && !is("legal_status", &["placement_order", "freeing_order"])
            && !is(fact::OPTION, &["adoption", "early_permanence", "fostering_for_adoption"])
            && days.iter().all(|name| self.day(name).is_none())
    }
}

/// The records that only a child in care can have, for [`Evidence::records`]. Orders, meetings and assessments often follow the
/// end of care, so they are not among them.
pub fn records_of_care<'a>(
    events: impl IntoIterator<Item = &'a CareEvent>,
    lists: &[ListedFacts],
    as_of: NaiveDate,
) -> Vec<(NaiveDate, Doubt)> {
    let is_recent = |on: NaiveDate| on.checked_add_months(HISTORY_AFTER) >= Some(as_of);
    let of_events = events.into_iter().filter_map(|event| {
        let doubt = match CareEventKind::parse(&event.kind)? {
            CareEventKind::Review => Doubt::ReviewAfterEnd,
            CareEventKind::PermanencePlan
            | CareEventKind::PlacedForAdoption
            | CareEventKind::Missing => Doubt::RecordAfterEnd,
            _ => return None,
        };
        let on = event.started_on.filter(|_| event.withdrawn_on.is_none())?;
        (is_recent(on) || !FactSource::of(&event.source).is_import()).then_some((on, doubt))
    });
    let listed = lists.iter().flat_map(|list| &list.facts).filter(|it| it.name == fact::REVIEWS);
    let reviews = listed.filter_map(|it| day(it.value.get(0)?.get("reviewOn")?));
    of_events
        .chain(reviews.filter(|on| is_recent(*on)).map(|on| (on, Doubt::ReviewAfterEnd)))
        .collect()
}

/// The contradictions in the present time in care, and the events that fit no time in care.
pub fn doubts_of_records(timeline: &Timeline, events: &[CareEvent]) -> Vec<Doubt> {
    dated_doubts(timeline, events).into_iter().map(|(_, doubt)| doubt).sorted().dedup().collect()
}

/// The doubts of [`doubts_of_records`], each with the date of the record that causes it.
pub(super) fn dated_doubts(timeline: &Timeline, events: &[CareEvent]) -> Vec<(NaiveDate, Doubt)> {
    let Some(first) = timeline.in_care().and(timeline.times_in_care().first()) else {
        return Vec::new();
    };
    let plan = CareEventKind::PermanencePlan.as_str();
    let events = events.iter().filter(|it| it.withdrawn_on.is_none());
    let outside = events.clone().filter_map(|event| {
        let (on, kind) = (event.started_on?, event.kind.as_str());
        // A file can have the reviews of an earlier time in care without its episodes.
        let is_comparable = FactSource::of(&event.source) == FactSource::Api
            || on > first.started_on
            || event.is_in_return_of(CollectionYear::holding(on));
        // A plan may be dated before an admission, unless it was entered after a plan with a later date.
        let is_replaced = |other: &CareEvent| {
            other.kind == plan
                && other.source_key.is_none()
                && other.id < event.id
                && other.started_on > Some(on)
        };
        let (doubt, may_prepare) = match kind {
            REVIEW => (Doubt::ReviewOutsideCare, false),
            PLACED_FOR_ADOPTION => (Doubt::PlanOutsideCare, true),
            _ if kind == plan => (Doubt::PlanOutsideCare, !events.clone().any(is_replaced)),
            _ => return None,
        };
        (is_comparable && timeline.is_outside_care(on, may_prepare)).then_some((on, doubt))
    });
    timeline.dated_doubts().chain(outside).collect()
}
