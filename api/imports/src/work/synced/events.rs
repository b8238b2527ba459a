//! Updates the care events of a child from a sync. An event is recognised by its kind and the system's id.

use std::collections::HashMap;

use chrono::NaiveDate;
use itertools::Itertools as _;
pub(super) use permanence_cases::care_events::history::EPISODE;
use permanence_cases::care_events::history::EventDraft;
use permanence_cases::care_events::kinds::CareEventKind;
use permanence_cases::care_events::origin::{SOURCE, add_refs, sync_key};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::care_events::repeats::is_near;
use permanence_cases::care_events::service::NewCareEvent;
use permanence_cases::care_events::values::{self, MATCHED_ON};
use permanence_core::care::FactSource;
use permanence_core::identifier;
use permanence_core::vocabulary::Vocabulary;
use permanence_returns::report::{Action, Rule};
use permanence_service::ServiceError;
use permanence_service::external::record::ExternalRef;

use super::lookup::ExternalIds;
use super::{ChildSync, Loss};
use crate::sync::record::{DETAILS, SentChild, SyncRequest};
use crate::work::stored::StoredRecords;

/// The longest `source` of a care event.
const MAX_SOURCE: usize = 50;
const LOST_MATCH: Loss = Loss::Member("placed_for_adoption.matchedOn");

/// The events that a sync sent for a child, each paired with its stored event if there is one.
#[derive(Default)]
pub(super) struct EventPairs<'a> {
    sent: Vec<(&'a str, &'a NewCareEvent, Option<CareEvent>)>,
    /// The ids of reviews and planning meetings that are still to come. Stored, they would count as held once their day has passed.
    booked: Vec<(&'a str, CareEventKind)>,
    /// The stored events from users or syncs that this request does not list.
    rest: Vec<CareEvent>,
    /// The stored events that the system sent under the id of another child, whose case was merged with this one.
    of_others: Vec<CareEvent>,
}

/// Finds the stored event for each one that was sent, and notes what users have corrected in it.
pub(super) fn pair<'a>(
    ids: &ExternalIds,
    sent: &SyncRequest,
    given: &'a SentChild,
    stored: &mut StoredRecords,
    today: NaiveDate,
) -> EventPairs<'a> {
    let (system, mut pairs) = (ids.own.system.as_str(), EventPairs::default());
    let recorded = stored.events.iter().filter(|it| FactSource::of(&it.source) == FactSource::Api);
    let is_of_other = |event: &CareEvent| match ids.is_first {
        true => ids.others.iter().any(|other| event.is_synced_under(other)),
        false => !event.is_synced_under(&ids.own),
    };
    (pairs.of_others, pairs.rest) = recorded.cloned().partition(is_of_other);
    // A withdrawn event, or one from a merged case, can have the same id. This order lets the child's own current event match first.
    pairs.rest.sort_by_cached_key(|it| (!it.is_synced_under(&ids.own), it.withdrawn_on.is_some()));
    for event in pairs.rest.iter().filter(|event| event.id_in(system).is_some()) {
        let given = event.as_sent();
        if *event != given {
            let [own, given] = [event.clone(), given].map(|it| as_read(it, &sent.vocabulary));
            stored.corrections.add_differences(&own, &given);
        }
    }
    let mut take = |is_it: &dyn Fn(&CareEvent) -> bool| {
        Some(pairs.rest.remove(pairs.rest.iter().position(is_it)?))
    };
    for (id, new) in &given.events {
        let is_meeting = matches!(new.kind, CareEventKind::Review | CareEventKind::PlanningMeeting);
        if is_meeting && new.started_on > Some(today) {
            pairs.booked.push((id, new.kind));
            continue;
        }
        let same = take(&|it| it.kind == new.kind.as_str() && it.id_in(system) == Some(id));
        pairs.sent.push((id, new, same));
    }
    for (_, new, same) in pairs.sent.iter_mut().filter(|(_, _, same)| same.is_none()) {
        *same = take(&|it| is_twin(it, new, system));
    }
    for (_, new, same) in &mut pairs.sent {
        if same.is_none() {
            let details = new.details.clone().into();
            *same = take(&|event| {
                event.source_key.is_none()
                    && event.withdrawn_on.is_none()
                    && is_near(event, new.kind.as_str(), new.started_on, &details)
            });
        }
        if let Some(event) = same.as_ref().filter(|it| it.id_in(system).is_none()) {
            stored.corrections.add_differences(event, &without_extras(event, new));
        }
    }
    // An open episode does not repeat one that has ended under another id.
    let is_stored = |new: &NewCareEvent| {
        pairs.of_others.iter().any(|event| {
            event.withdrawn_on.is_none()
                && is_twin(event, new, system)
                && (event.ended_on.is_none() || new.ended_on.is_some())
        })
    };
    pairs.sent.retain(|(_, new, same)| same.is_some() || !is_stored(new));
    pairs
}

/// Converts words in an event's details into codes.
/// An earlier release stored the words, and their codes must not count as new values that overwrite an edit.
fn as_read(mut event: CareEvent, vocabulary: &Vocabulary) -> CareEvent {
    if let Some((kind, details)) =
        CareEventKind::parse(&event.kind).zip(event.details.as_object_mut())
    {
        values::read(kind, details, vocabulary);
        details.retain(|_, value| !value.is_null());
    }
    event
}

/// Whether a sent event is a stored one that a user recorded, or that the system sent under another id.
/// Events of other systems never match.
fn is_twin(event: &CareEvent, new: &NewCareEvent, system: &str) -> bool {
    let is_own = event.id_in(system).is_some();
    let sent = if is_own { &event.as_sent() } else { event };
    (is_own || event.source_key.is_none())
        && sent.withdrawn_on.is_none()
        && (event.kind.as_str(), sent.started_on) == (new.kind.as_str(), new.started_on)
        && ["person", "assessment"].iter().all(|it| {
            let [one, other] = [sent.details.get(it), new.details.get(*it)].map(|it| it?.as_str());
            one.map(identifier::id) == other
        })
}

/// A stored event without the fields that the sent event lacks.
fn without_extras(event: &CareEvent, new: &NewCareEvent) -> CareEvent {
    let mut event = CareEvent { ended_on: new.ended_on.and(event.ended_on), ..event.clone() };
    if let Some(details) = event.details.as_object_mut() {
        details.retain(|name, _| new.details.contains_key(name));
    }
    event
}

impl ChildSync<'_, '_> {
    /// Creates, corrects and withdraws events. Returns the case's events from users and syncs after these changes.
    pub(super) fn events(
        &mut self,
        pairs: &EventPairs<'_>,
    ) -> Result<Vec<CareEvent>, ServiceError> {
        let system = self.sent.system.as_str();
        let is_usable = system.len() <= MAX_SOURCE && FactSource::of(system) == FactSource::Api;
        let source = if is_usable { system } else { FactSource::Api.as_str() };
        let mut standing = Vec::new();
        for (id, new, same) in &pairs.sent {
            let mut new = NewCareEvent::clone(new);
            for name in self.given.unread_in(new.kind.as_str(), id) {
                let Some(last) = same.as_ref().map(CareEvent::as_sent) else { break };
                if name == "endedOn" {
                    new.ended_on =
                        new.ended_on.or(last.ended_on.filter(|on| Some(*on) >= new.started_on));
                } else if name == DETAILS {
                    let stored = last.details.as_object().into_iter().flatten();
                    new.details.extend(
                        stored
                            .filter(|it| it.0 != SOURCE)
                            .map(|(name, value)| (name.clone(), value.clone())),
                    );
                } else if let Some(value) = last.details.get(name) {
                    new.details.entry(name).or_insert(value.clone());
                }
            }
            self.note_lost_match(&mut new, same.as_ref());
            let draft = draft(&self.ids.own, id, &new, same.as_ref());
            match same {
                Some(event) => standing.push(self.update.renew(FactSource::Api, event, draft)?),
                None => standing.extend(self.update.create(source, draft)?.cloned()),
            }
            self.take_issues(Some(id));
        }
        for (id, kind) in &pairs.booked {
            self.update.line(Rule::ReviewBooked, Action::RowNotUsed, Some(kind.as_str()));
            self.take_issues(Some(id));
        }
        for event in &pairs.rest {
            let is_held = self.given.held.iter().any(|loss| match loss {
                Loss::Care => event.kind == EPISODE,
                Loss::Events(kind) => event.kind == *kind,
                Loss::Member(_) => false,
            });
            let is_gone =
                |id: &&str| !is_held && self.given.unread_in(&event.kind, id).next().is_none();
            match event.id_in(system).filter(is_gone) {
                Some(_) => self.update.withdraw(FactSource::Api, event, &mut standing)?,
                None => standing.push(event.clone()),
            }
            self.take_issues(event.id_in(system));
        }
        standing.extend(pairs.of_others.iter().cloned());
        let (had, has) = (counts(&self.update.stored.events, system), counts(&standing, system));
        let lost = had.iter().map(|(kind, had)| (Loss::Events(kind), has.get(kind) < Some(had)));
        self.losses.extend(lost);
        Ok(standing)
    }

    /// Records a loss if the sync removes the date of the match from a current decision on adoption.
    /// While that loss is held back, the date is kept.
    fn note_lost_match(&mut self, new: &mut NewCareEvent, same: Option<&CareEvent>) {
        let is_in_force = new.kind == CareEventKind::PlacedForAdoption && new.ended_on.is_none();
        let last = same.filter(|_| is_in_force).map(CareEvent::as_sent);
        let Some(on) = last.as_ref().and_then(|it| it.details.get(MATCHED_ON)) else { return };
        if self.given.held.contains(&LOST_MATCH) {
            new.details.entry(MATCHED_ON).or_insert_with(|| on.clone());
        }
        *self.losses.entry(LOST_MATCH).or_default() |= !new.details.contains_key(MATCHED_ON);
    }
}

fn draft(
    child: &ExternalRef,
    id: &str,
    new: &NewCareEvent,
    same: Option<&CareEvent>,
) -> EventDraft {
    let system = child.system.as_str();
    let mut refs = same.map(CareEvent::external_refs).unwrap_or_default();
    let own = ExternalRef { system: system.to_owned(), id: id.to_owned() }.read(&refs);
    let id = own.id.clone();
    refs.retain(|other| other.system != system);
    refs.insert(0, own);
    let (kind, mut details) = (new.kind.as_str(), new.details.clone());
    add_refs(&mut details, &refs);
    EventDraft {
        kind,
        started_on: new.started_on,
        ended_on: new.ended_on,
        details: details.into(),
        source_key: format!("{}{kind}:{id}", sync_key(child)),
    }
}

/// Counts the system's events that are not withdrawn, by kind.
fn counts(events: &[CareEvent], system: &str) -> HashMap<&'static str, usize> {
    let own = events.iter().filter(|it| it.withdrawn_on.is_none() && it.id_in(system).is_some());
    own.filter_map(|event| CareEventKind::parse(&event.kind)).counts_by(|kind| kind.as_str())
}
